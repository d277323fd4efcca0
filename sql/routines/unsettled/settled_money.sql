-- needs: unsettled/unsettled_money accounts/usable_account
-- The settled part of what each of these accounts has available. It is negative if unsettled money has left the account.
-- Unsettled money that left another account may have come here, so transfers and wallet payments since then count against it. In that
-- case total_minor, the settled money of all the merchant's accounts, is a second limit; otherwise it is null.
create or replace function tekil.settled_money(merchant bigint, of_currency text, accounts bigint[], operator_pays boolean)
    returns table (account_id bigint, amount_minor bigint, total_minor bigint)
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    with unsettled as materialized (select * from tekil.unsettled_money(merchant, of_currency, accounts, operator_pays))
    select a.id,
           ((select b.available_minor from tekil.account_balance b where b.account_id = a.id) - coalesce(u.own_minor, 0)
            - case when u.spent_minor > 0 then least(u.spent_minor, (
                  select coalesce(sum(e.amount_minor), 0) from tekil.ledger_entry e
                   where e.account_id = a.id and e.posted_at >= u.since and e.amount_minor > 0
                     and exists (select from tekil.ledger_entry o
                                  where o.transaction_id = e.transaction_id and o.amount_minor < 0
                                    and (select x.kind from tekil.account x where x.account_id = o.account_id) <> 'system' offset 0)))
                   else 0 end)::bigint,
           case when u.spent_minor > 0 then
               (select sum((select b.available_minor from tekil.account_balance b where b.account_id = g.account_id)) from tekil.usable_account g
                 where g.merchant_id = merchant and g.currency = of_currency) - (select sum(x.amount_minor) from unsettled x) end::bigint
      from (select distinct x from unnest(accounts) x) a (id)
     cross join lateral (select sum(x.amount_minor) filter (where x.account_id = a.id) as own_minor,
                                sum(x.spent_minor) filter (where x.account_id is distinct from a.id) as spent_minor,
                                min(x.since) filter (where x.account_id is distinct from a.id and x.spent_minor > 0) as since
                           from unsettled x) u;
end
$$;
revoke all on function tekil.settled_money from public;
