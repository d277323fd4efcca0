-- Deletes up to $1 events that were kept more than 30 days ago, and returns how many.
with gone as (
    delete from tekil.merchant_event e
     where e.ctid = any (array(
           select x.ctid from tekil.merchant m
            cross join lateral (
                  select o.ctid from tekil.merchant_event o
                   where o.merchant_id = m.merchant_id
                     and o.position < (extract(epoch from now() - interval '720 hours') * 1000000)::bigint
                   order by o.position limit $1::int) x
            limit $1::int))
    returning e.merchant_id, e.position),
noted as (
    insert into tekil.event_purge as p select g.merchant_id, max(g.position) from gone g group by 1 order by 1
    on conflict (merchant_id) do update set position = greatest(p.position, excluded.position))
select count(*) from gone
