-- The inbox, or with :only_unknown its Unknown operations, counted by cause, age and currency. Unknown operations of one provider with one
-- reason, none more than ten minutes after the one before, have one cause; the largest comes first, and other items have none. The
-- ages end at 5 and 30 minutes, and 2 and 24 hours. The id is set if an operation is alone with its cause. A sum beyond a bigint is null.
with item as (
    select u.record_id, u.status = 'Unknown' as is_unknown, u.provider, u.cause, u.opened_at, u.amount_minor, u.currency, u.exponent
      from console.inbox u where not :only_unknown::boolean or u.record_id is not null and u.status = 'Unknown' offset 0),
stepped as (
    select i.*, i.opened_at - lag(i.opened_at) over w <= interval '10 minutes' as goes_on
      from item i window w as (partition by i.is_unknown, i.provider collate "C", i.cause collate "C" order by i.opened_at)),
numbered as (
    select s.*, count(*) filter (where s.goes_on is not true) over w as number
      from stepped s window w as (partition by s.is_unknown, s.provider collate "C", s.cause collate "C" order by s.opened_at)),
summed as (
    select n.is_unknown, n.provider, n.cause, n.number, n.currency, n.exponent, count(*) as items, sum(n.amount_minor) as amount,
           width_bucket(statement_timestamp() - n.opened_at, '{5 min, 30 min, 2 h, 24 h}'::interval[]) as age,
           min(n.opened_at) as first_at, max(n.opened_at) as last_at, (array_agg(n.record_id))[1] as any_id
      from numbered n group by n.is_unknown, n.provider, n.cause, n.number, n.currency, n.exponent, age)
select s.is_unknown, s.provider, s.cause, (extract(epoch from min(s.first_at) over w) * 1000000)::bigint as first_us,
       (extract(epoch from max(s.last_at) over w) * 1000000)::bigint, s.age, s.items, s.currency, s.exponent,
       case when s.amount <= 9223372036854775807 then s.amount::bigint end, case when sum(s.items) over w = 1 then s.any_id::text end
  from summed s window w as (partition by s.is_unknown, s.provider, s.cause, s.number)
 order by sum(s.items) over w desc, first_us, s.provider, s.cause, s.amount desc
