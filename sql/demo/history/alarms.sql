-- The alarms of the outage from $2 to $3, which lasted until the file of $4, and the one that the oldest Unknown payment
-- keeps active. operations1 has acknowledged them, and all others that are active at $1.
with raised as (
    insert into tekil.alarm (kind, subject, priority, began_at, raised_at, cleared_at, value, peak, threshold, cause)
    select a.kind, a.subject, a.priority, a.began_at, a.began_at + interval '5 seconds', a.cleared_at, a.peak, a.peak, a.threshold, a.cause
      from (select min(p.created_at) as at from tekil.payment p where p.status = 'Unknown') oldest
     cross join lateral (values
           ('provider', 'oldbank', 2, $2::timestamptz + interval '1 minute', $3::timestamptz, 1, null::bigint, null),
           ('metric', 'unknown_count', 1, $2::timestamptz + ($3::timestamptz - $2::timestamptz) * 11 / 25, $4::timestamptz, 24, 10, 'provider:oldbank'),
           ('metric', 'reconcile_age', 2, oldest.at + interval '26 hours', null, extract(epoch from $1::timestamptz - oldest.at)::bigint,
            93600, 'provider:oldbank')) a (kind, subject, priority, began_at, cleared_at, peak, threshold, cause)
    returning kind, subject, raised_at)
insert into tekil.alarm_answer (kind, subject, answer, operator_id, at)
select a.kind, a.subject, 'acknowledged', o.operator_id, least(a.at + interval '4 minutes', $1::timestamptz)
  from (select r.kind, r.subject, r.raised_at as at from raised r
        union all
        select c.kind, c.subject, c.worsened_at from tekil.alarm_conditions($1::timestamptz) c) a
  join tekil.operator o on o.login = 'operations1'
