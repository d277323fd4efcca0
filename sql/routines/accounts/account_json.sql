-- needs: accounts/usable_account ledger/account_balance payments/amount_text versions/versioned_json
-- The JSON that a merchant gets for an account. Null unless it is granted to that merchant or is its collection account.
create or replace function tekil.account_json(merchant_id bigint, account_id bigint) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select tekil.versioned_json(g.merchant_id, '{"accountId":' || a.account_id || ',"currency":"' || a.currency
        || '","available":"' || tekil.amount_text(b.available_minor, c.exponent)
        || '","reserved":"' || tekil.amount_text(b.reserved_minor, c.exponent)
        || '","owed":"' || tekil.amount_text(coalesce((select d.owed_minor from tekil.debt d where d.account_id = a.account_id), 0), c.exponent)
        || '","status":"' || a.status || '"' || case a.collection_of when g.merchant_id then ',"isCollection":true' else '' end
        || case when a.is_wallet and a.owner_name is not null then ',"customerId":' || to_json(a.owner_name)::text else '' end || '}')
      from tekil.usable_account g
      join tekil.account a on a.account_id = g.account_id
     cross join lateral (select * from tekil.account_balance x where x.account_id = a.account_id offset 0) b
      join tekil.currency c on c.code = a.currency
     where g.merchant_id = account_json.merchant_id and g.account_id = account_json.account_id
$$;
revoke all on function tekil.account_json(bigint, bigint) from public;
grant execute on function tekil.account_json(bigint, bigint) to tekil_engine;
