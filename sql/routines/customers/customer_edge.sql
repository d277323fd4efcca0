-- How far from `start` one can go, back or forward in time, until the customer has `most` payments, or a wallet that many entries,
-- transfers or withdrawals. Infinite if there are fewer. This bounds every read of a customer's history.
create or replace function tekil.customer_edge(c tekil.customer, start timestamptz, goes_back boolean, most bigint) returns timestamptz
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
    set enable_sort = off
as $$
declare
    -- Arguments: a table, its index's two columns, the first one's value, a condition. "= any" keeps that column in the sort order,
    -- so that the planner cannot take an index by time alone, where one customer's rows may be far apart.
    nth constant text := format('(select %%3$s from tekil.%%1$s where %%2$s = any (array[%%4$s]) and %%5$s and %%3$s %1$s $4 '
                                'order by %%2$s %2$s, %%3$s %2$s offset $5 - 1 limit 1)',
                                case when goes_back then '<' else '>' end, case when goes_back then 'desc' else 'asc' end);
    edges timestamptz[];
begin
    execute 'select array[' || format(nth, 'payment', 'customer_id', 'created_at', '$2', 'merchant_id = $1') || ']'
        || case when c.wallets = '{}' then '' else ' || array(select unnest(array[' || concat_ws(', ',
               format(nth, 'ledger_entry', 'account_id', 'posted_at', 'w', 'true'),
               format(nth, 'withdrawal', 'account_id', 'created_at', 'w', 'true'),
               format(nth, 'merchant_transfer', 'from_account_id', 'created_at', 'w', 'true'),
               format(nth, 'merchant_transfer', 'to_account_id', 'created_at', 'w', 'true')) || ']) from unnest($3) w)' end
       into edges using c.merchant_id, c.customer_id, c.wallets, start, most;
    return (select case when goes_back then coalesce(max(e), '-infinity') else coalesce(min(e), 'infinity') end from unnest(edges) e);
end
$$;
revoke all on function tekil.customer_edge(tekil.customer, timestamptz, boolean, bigint) from public;
