-- Counts the metric samples of each second from $1 until $2 from the stored payments, key events and state changes. What an
-- engine has sampled stays, and gets the gauges that it lacks. The engine's next roll-up includes the new samples.
with request as materialized (
    select p.created_at as at, p.merchant_id, p.provider_id, (a.operation_id is not null)::int as accepted, 1 as requests, 0 as duplicates,
           0 as conflicts, coalesce(date_part('epoch', a.ended_at - p.created_at) * 1000000, 5000)::bigint as latency_us
      from tekil.payment p left join tekil.stored_attempt a on a.operation_id = p.operation_id and a.attempt = 1
     where p.created_at >= $1::timestamptz and p.created_at < $2::timestamptz
    union all
    select e.at, e.merchant_id, null, 0, 1, (e.kind <> 'refused')::int, 1, 2500
      from tekil.key_event e, generate_series(1, coalesce((e.facts ->> 'times')::int, 1))
     where e.kind in ('duplicate', 'replay', 'mismatch', 'refused') and e.at >= $1::timestamptz and e.at < $2::timestamptz),
traffic as materialized (
    select date_trunc('second', r.at) as at, s.scope, s.subject_id, sum(r.accepted) as accepted,
           sum(r.requests * s.has_requests) as requests, sum(r.duplicates) as duplicates, sum(r.conflicts) as conflicts,
           array_agg(r.latency_us) as latencies
      from request r
     cross join lateral (values ('all', 0, 1), ('merchant', r.merchant_id, 1), ('provider', r.provider_id, 0)) s (scope, subject_id, has_requests)
     where s.scope <> 'provider' or r.accepted > 0 group by 1, 2, 3),
second as materialized (select s.at from generate_series($1::timestamptz, $2::timestamptz - interval '1 second', interval '1 second') s (at)),
unresolved as materialized (
    select p.merchant_id, p.provider_id, 1 as payments, 0 as refunds, p.created_at, c.at as began_at, coalesce(n.at, 'infinity') as ended_at
      from tekil.payment_state_change c
      join tekil.payment p on p.operation_id = c.operation_id
      left join tekil.payment_state_change n on n.operation_id = c.operation_id and n.version > c.version and n.from_status = 'Unknown'
     where c.to_status = 'Unknown' and coalesce(n.at, 'infinity') > $1::timestamptz
    union all
    select r.merchant_id, r.provider_id, 0, 1, r.created_at, r.created_at, 'infinity' from tekil.refund r where r.status = 'Unknown'),
gauge as (
    select s.at, case grouping(u.merchant_id, u.provider_id) when 1 then 'merchant' when 2 then 'provider' else 'all' end as scope,
           coalesce(u.merchant_id, u.provider_id, 0) as subject_id, coalesce(sum(u.payments), 0) as payments,
           coalesce(sum(u.refunds), 0) as refunds, coalesce(date_part('epoch', s.at - min(u.created_at)), 0)::bigint as age
      from second s left join unresolved u on s.at >= u.began_at and s.at < u.ended_at
     group by s.at, grouping sets ((), (u.merchant_id), (u.provider_id))
    having grouping(u.merchant_id, u.provider_id) = 3 or count(u.payments) > 0),
-- The busiest account is a merchant's collection account.
hot as (
    select w.at, 100.0 * max(w.accepted) / nullif(sum(w.accepted), 0) as percent
      from (select s.at, sum(t.accepted) over (partition by m.merchant_id order by s.at rows 59 preceding) as accepted
              from second s cross join tekil.merchant m
              left join traffic t on (t.at, t.scope, t.subject_id) = (s.at, 'merchant', m.merchant_id)) w
     group by w.at),
changed as (update tekil.metric_state set changed_from = least(changed_from, $1::timestamptz))
insert into tekil.metric_sample as m (step_seconds, scope, at, subject_id, accepted, peak_accepted, requests, duplicates, conflicts,
    peak_conflicts, latency, lock_wait_ms, hot_percent, unknown_payments, unknown_refunds, reconcile_age_seconds, outbox_backlog, index_bytes)
select 1, scope, at, subject_id, coalesce(t.accepted, 0), coalesce(t.accepted, 0), coalesce(t.requests, 0), coalesce(t.duplicates, 0),
       coalesce(t.conflicts, 0), coalesce(t.conflicts, 0),
       case when t.latencies is not null then
           array(select count(*) filter (where l.us <= b.us)
                   from unnest(tekil.latency_bounds() || 86400000000) b (us), unnest(t.latencies) l (us) group by b.us order by b.us) end,
       case scope when 'all' then 0 end, case scope when 'all' then h.percent end, g.payments, g.refunds, g.age,
       -- The backlog leaves no record, so it is modelled: only a busy second has one.
       case scope when 'all' then greatest(t.accepted - 2, 0) end, case scope when 'all' then 14500000 end
  from traffic t full join gauge g using (at, scope, subject_id) left join hot h using (at)
on conflict on constraint metric_sample_pkey do update
   set lock_wait_ms = coalesce(m.lock_wait_ms, excluded.lock_wait_ms),
       hot_percent = coalesce(m.hot_percent, excluded.hot_percent),
       unknown_payments = coalesce(m.unknown_payments, excluded.unknown_payments),
       unknown_refunds = coalesce(m.unknown_refunds, excluded.unknown_refunds),
       reconcile_age_seconds = coalesce(m.reconcile_age_seconds, excluded.reconcile_age_seconds),
       outbox_backlog = coalesce(m.outbox_backlog, excluded.outbox_backlog),
       index_bytes = coalesce(m.index_bytes, excluded.index_bytes)
