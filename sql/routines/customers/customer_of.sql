-- needs: people/uuid_of
-- The customer of the record "payment/ID" or "account/NUMBER": one merchant's customer id, with its wallets. The console names a
-- customer by such a record, so the id need not leave the database. All null if the record names nobody, as after an erasure.
-- As in tekil.customer_data, a payment without a customer id belongs to the holder of its wallet.
create or replace function tekil.customer_of(anchor text) returns tekil.customer
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    c tekil.customer;
begin
    if anchor ~ '^account/[0-9]{1,18}$' then
        select g.merchant_id, a.owner_name into c.merchant_id, c.customer_id
          from tekil.account a cross join tekil.merchant m
         cross join lateral (select x.* from tekil.merchant_account x where x.merchant_id = m.merchant_id and x.account_id = a.account_id offset 0) g
         where a.account_id = substr(anchor, 9)::bigint and a.is_wallet order by g.granted_at limit 1;
    else
        select p.merchant_id, coalesce(p.customer_id, (
                   select a.owner_name from tekil.account a where a.account_id in (p.account_id, p.collection_account_id) and a.is_wallet
                    order by a.account_id <> p.account_id limit 1))
          into c.merchant_id, c.customer_id
          from tekil.payment p where p.operation_id = tekil.uuid_of(substring(anchor from '^payment/(.*)$'));
    end if;
    if c.customer_id is null then
        return null;
    end if;
    c.wallets := array(select a.account_id from tekil.account a
                        where a.is_wallet and a.owner_name = c.customer_id
                          and exists (select from tekil.merchant_account g where g.merchant_id = c.merchant_id and g.account_id = a.account_id offset 0)
                        order by 1);
    return c;
end
$$;
revoke all on function tekil.customer_of(text) from public;
