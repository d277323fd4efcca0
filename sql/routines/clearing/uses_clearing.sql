-- Whether a provider's reports pass through a clearing account. Those of a provider that has only charged accounts do not.
create or replace function tekil.uses_clearing(provider bigint) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select k.funds = 'token' or v.expects_other_traffic
           or exists (select from tekil.account a where a.kind = 'system' and a.purpose = 'clearing' and a.provider_id = provider)
      from tekil.provider v join tekil.provider_kind k using (kind) where v.provider_id = provider
$$;
revoke all on function tekil.uses_clearing from public;
