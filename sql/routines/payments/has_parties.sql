-- Whether a payment's merchant, provider and accounts exist, in its currency.
create or replace function tekil.has_parties(paid tekil.payment) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.merchant m where m.merchant_id = paid.merchant_id)
           and exists (select from tekil.provider v where v.provider_id = paid.provider_id)
           and exists (select from tekil.account a where a.account_id = paid.account_id and a.currency = paid.currency)
           and (paid.collection_account_id is null
                or exists (select from tekil.account a where a.account_id = paid.collection_account_id and a.currency = paid.currency));
end
$$;
revoke all on function tekil.has_parties(tekil.payment) from public;
