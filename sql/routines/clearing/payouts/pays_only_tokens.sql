-- needs: clearing/uses_clearing
-- Whether a provider's payouts leave clearing whole, because none of its reports lists a payment from an account.
create or replace function tekil.pays_only_tokens(provider bigint) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select v.kind <> 'generic' or tekil.uses_clearing(provider) and not exists (
               select from tekil.settlement_file f
                where f.provider_id = provider and f.state = 'imported' and f.kind <> 'statement' and f.consequences <> 'held'
                  and f.has_account_payments is not false)
      from tekil.provider v where v.provider_id = provider
$$;
revoke all on function tekil.pays_only_tokens from public;
