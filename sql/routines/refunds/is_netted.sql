-- Whether the provider pays this payment's refunds from the merchant's next payout, so that its account need not cover them.
-- The same holds for a purchase from a wallet, whose top-up such a merchant has already received.
create or replace function tekil.is_netted(payment uuid) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.payment p join tekil.provider v using (provider_id) join tekil.account a on a.account_id = p.collection_account_id
                    where p.operation_id = payment and a.status = 'open'
                      and exists (select from tekil.provider o where o.payout_merchant_id = a.collection_of
                                     and (o.provider_id = v.provider_id or v.kind = 'internal')))
$$;
revoke all on function tekil.is_netted from public;
grant execute on function tekil.is_netted to tekil_engine;
