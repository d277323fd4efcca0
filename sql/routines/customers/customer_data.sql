-- What a merchant has stored under a customer id, which must match exactly: wallets, and payments that name the customer.
-- A payment that names nobody belongs to the customer whose wallet it debits or credits.
create or replace function tekil.customer_data(merchant bigint, customer text, out wallets bigint[], out payments uuid[])
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    wallets := array(select a.account_id from tekil.account a join tekil.merchant_account g on g.account_id = a.account_id
                      where a.is_wallet and a.owner_name = customer and g.merchant_id = merchant order by 1);
    payments := array(select p.operation_id from tekil.payment p where p.customer_id = customer and p.merchant_id = merchant);
    -- No index leads from an account to its payments, so this reads the table.
    if wallets <> '{}' then
        payments := payments || array(
            select p.operation_id from tekil.payment p
             where p.merchant_id = merchant and p.customer_id is null and (p.account_id = any (wallets) or p.collection_account_id = any (wallets)));
    end if;
end
$$;
revoke all on function tekil.customer_data(bigint, text) from public;
