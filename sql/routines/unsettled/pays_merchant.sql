-- Whether a provider's payouts go to this merchant. A withdrawal through any other provider is paid with the operator's money.
create or replace function tekil.pays_merchant(provider bigint, merchant bigint) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.provider v where v.provider_id = provider and v.payout_merchant_id = merchant);
end
$$;
revoke all on function tekil.pays_merchant from public;
