-- The inbox, or with :only_unknown its Unknown operations, counted by cause, age and currency. Unknown operations of one provider with one
-- reason, none more than ten minutes after the one before, have one cause; the largest comes first, and other items have none. The
-- ages end at 5 and 30 minutes, and 2 and 24 hours. The id is set if an operation is alone with its cause. A sum beyond a bigint is null.
with alike as (
    select u.status = 'Unknown' as is_unknown, u.provider, u.cause, u.currency, u.exponent, array_agg(u.opened_at) as times,
           array_agg(u.amount_minor) as amounts, array_agg(u.record_id) as ids,
           range_agg(tstzrange(u.opened_at, u.opened_at + interval '10 minutes', '[]')) as spans
      from console.inbox u where not :only_unknown::boolean or u.kind in ('payment', 'refund', 'withdrawal') group by 1, 2, 3, 4, 5),
summed as (
    select a.is_unknown, a.provider, a.cause, a.currency, a.exponent, t.*
      from (select *, range_agg(spans) over (partition by is_unknown, provider, cause) as outages from alike) a
     cross join lateral (
           select width_bucket(i.at, array(select lower(o) from unnest(a.outages) o)) as number,
                  4 - width_bucket(i.at, array(select statement_timestamp() - unnest('{24 h, 2 h, 30 min, 5 min}'::interval[]))) as age,
                  count(*) as items, sum(i.amount) as amount, min(i.at) as first_at, max(i.at) as last_at, (array_agg(i.id))[1] as any_id
             from (select unnest(a.times), unnest(a.amounts), unnest(a.ids)) i (at, amount, id) group by 1, 2) t)
select s.is_unknown, s.provider, s.cause, (extract(epoch from min(s.first_at) over w) * 1000000)::bigint as first_us,
       (extract(epoch from max(s.last_at) over w) * 1000000)::bigint, s.age, s.items, s.currency, s.exponent,
       case when s.amount <= 9223372036854775807 then s.amount::bigint end, case when sum(s.items) over w = 1 then s.any_id::text end
  from summed s window w as (partition by s.is_unknown, s.provider, s.cause, s.number)
 order by sum(s.items) over w desc, first_us, s.provider, s.cause, s.amount desc
