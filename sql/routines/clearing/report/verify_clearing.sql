-- needs: clearing/report/clearing_item ledger/account_balance
-- Each clearing account's balance is the sum of its open items. A row names one that is not.
create or replace function tekil.verify_clearing() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select 'clearing account of ' || v.name || ' in ' || x.currency,
           'has a balance of ' || sum(x.balance_minor) || ', but open items of ' || sum(x.items_minor)
      from (select a.provider_id, a.currency, b.available_minor + b.reserved_minor as balance_minor, 0 as items_minor
              from tekil.account a join tekil.account_balance b using (account_id) where a.kind = 'system' and a.purpose = 'clearing'
            union all
            select i.provider_id, i.currency, 0, i.amount_minor from tekil.clearing_item i) x
      join tekil.provider v using (provider_id)
     group by v.name, x.currency having sum(x.balance_minor) <> sum(x.items_minor)
$$;
revoke all on function tekil.verify_clearing() from public;
grant execute on function tekil.verify_clearing() to tekil_engine;
