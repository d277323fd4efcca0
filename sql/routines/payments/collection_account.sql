-- A merchant's collection account in a currency, opened when first needed.
create or replace function tekil.collection_account(merchant bigint, of_currency text) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.account (kind, purpose, collection_of, owner_name, currency, normal_side)
    select 'merchant', 'collection', merchant, m.name || ' collection', of_currency, 'credit'
      from tekil.merchant m
     where m.merchant_id = merchant and not exists (select from tekil.account c where c.collection_of = merchant and c.currency = of_currency)
    on conflict do nothing;
    return (select c.account_id from tekil.account c where c.collection_of = merchant and c.currency = of_currency);
end
$$;
revoke all on function tekil.collection_account from public;
grant execute on function tekil.collection_account to tekil_engine;
