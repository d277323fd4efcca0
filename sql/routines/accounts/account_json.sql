-- needs: accounts/usable_account ledger/account_balance payments/amount_text unsettled/withdrawable_amounts
-- The JSON that a merchant gets for accounts, in the order given. It leaves out those that the merchant may not use.
-- API version 2 adds `held` and `withdrawable`. A page takes one call, because its accounts share one withdrawal limit.
create or replace function tekil.accounts_json(merchant bigint, accounts bigint[])
    returns table (body text, account_id bigint, place bigint)
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    is_version_1 constant boolean := (select m.api_version = 1 from tekil.merchant m where m.merchant_id = merchant);
    withdrawable jsonb;
begin
    if not is_version_1 then
        select jsonb_object_agg(w.account_id, w.amount_minor) into withdrawable
          from tekil.withdrawable_amounts(merchant, accounts) w;
    end if;
    return query
    select concat('{"accountId":', a.account_id, ',"currency":"', a.currency,
               '","available":"', tekil.amount_text(b.available_minor, c.exponent),
               '","reserved":"', tekil.amount_text(b.reserved_minor, c.exponent),
               '","owed":"', tekil.amount_text(coalesce(d.owed_minor, 0), c.exponent),
               '","status":"', a.status, '"',
               case a.collection_of when merchant then ',"isCollection":true' end,
               case when a.is_wallet then ',"customerId":' || to_json(a.owner_name)::text end,
               case when not is_version_1 then concat(
                   ',"held":"', tekil.amount_text(h.held_minor, c.exponent),
                   '","withdrawable":"', tekil.amount_text(withdrawable[a.account_id::text]::bigint, c.exponent), '"') end,
               '}'),
           a.account_id, i.place
      from unnest(accounts) with ordinality i (id, place)
     cross join lateral (select * from tekil.account x where x.account_id = i.id offset 0) a
     cross join lateral (select * from tekil.account_balance x where x.account_id = i.id offset 0) b
      left join lateral (select * from tekil.debt x where x.account_id = i.id offset 0) d on true
     cross join lateral (select coalesce(sum(r.amount_minor), 0)::bigint as held_minor from tekil.stored_reservation r
                          where r.account_id = i.id and r.is_indexed and r.status = 'Active' and r.holder = 'case') h
      join tekil.currency c on c.code = a.currency
     where exists (select from tekil.usable_account g where g.merchant_id = merchant and g.account_id = i.id offset 0)
     order by i.place;
end
$$;
revoke all on function tekil.accounts_json from public;
grant execute on function tekil.accounts_json to tekil_engine;

-- The same for one account, or null.
create or replace function tekil.account_json(merchant_id bigint, account_id bigint) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select j.body from tekil.accounts_json(merchant_id, array[account_json.account_id]) j
$$;
revoke all on function tekil.account_json(bigint, bigint) from public;
grant execute on function tekil.account_json(bigint, bigint) to tekil_engine;
