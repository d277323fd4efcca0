-- Metric samples before $1 at the level of the live traffic, for every range that a chart offers. They follow the daily rhythm
-- and show the incidents before the start $7, and the outage from $2 to $3, whose payments stayed Unknown until $4. Payments have been
-- Unknown since the times in $5, and a refund since $6. The samples are modelled, not counted from the payments.
with reach (step, of_total, of_subjects) as (
    values (1, interval '1 hour', interval '0'), (10, '1 day', '1 hour'), (60, '3 days', '12 hours'), (300, '14 days', '2 days'),
           (3600, '31 days', '31 days'), (10800, '92 days', '92 days'), (86400, '366 days', '366 days')),
incident as materialized (select i.* from pg_temp.incidents($7::timestamptz) i where i.ended_at < $1::timestamptz),
bucket as materialized (
    select r.step, t.at, t.at >= $1::timestamptz - r.of_subjects - w.width as has_subjects, s.seconds,
           hashint8(date_part('epoch', t.at)::bigint + r.step) & 1048575 as luck,
           -- Payments in a thousand seconds. Business has grown over the year, and the last hour leads to the live rate.
           ((10 * case r.step when 86400 then (pg_temp.rhythm(t.at + interval '5 hours 26 minutes')) else pg_temp.rhythm(t.at + w.width / 2) end
                * (1000 - s.age / 86400) / 3000 * least(s.age, 3600) + 333 * greatest(3600 - s.age, 0)) / 3600)::bigint
               + 4000 * coalesce(i.payday, 0) / s.seconds as rate,
           i.payday, i.storm, i.backlog,
           greatest(date_part('epoch', least(t.at + w.width, $3::timestamptz) - greatest(t.at, $2::timestamptz))::int, 0) as outage_seconds,
           u.payments + case when t.at + w.width > $2::timestamptz and t.at < $4::timestamptz
                             then least(24, 1 + 24 * date_part('epoch', t.at + w.width - $2::timestamptz)::int
                                                   / date_part('epoch', $3::timestamptz - $2::timestamptz)::int) else 0 end as unknown_payments,
           u.refunds,
           greatest(date_part('epoch', least(t.at + w.width, $1::timestamptz) - u.oldest),
                    case when t.at < $4::timestamptz then date_part('epoch', least(t.at + w.width, $4::timestamptz) - $2::timestamptz) end,
                    30)::bigint as reconcile_age, s.age
      from reach r
     cross join lateral (select make_interval(secs => r.step) as width) w
     cross join lateral generate_series(date_bin(w.width, $1::timestamptz - r.of_total, 'epoch'), $1::timestamptz - interval '1 second', w.width) t (at)
     cross join lateral (select date_part('epoch', $1::timestamptz - t.at)::bigint as age,
                                least(r.step, date_part('epoch', $1::timestamptz - t.at)::int) as seconds) s
     cross join lateral (select coalesce(width_bucket(t.at + w.width, $5::timestamptz[]), 0) as payments, ($5::timestamptz[])[1] as oldest,
                                (t.at + w.width > $6::timestamptz)::int as refunds) u
     -- The seconds of the payday and of the storm in this bucket, and the backlog at its end.
     cross join lateral (select max(o.seconds) filter (where x.name = 'payday') as payday,
                                max(o.seconds) filter (where x.name = 'earlier storm') as storm,
                                max(date_part('epoch', o.until - x.began_at)::int * 2 / 3) filter (where x.name = 'stopped relay') as backlog
                           from incident x
                          cross join lateral (select least(t.at + w.width, x.ended_at) as until,
                                                     date_part('epoch', least(t.at + w.width, x.ended_at) - greatest(t.at, x.began_at))::int as seconds) o
                          where x.began_at < t.at + w.width and x.ended_at > t.at) i),
subject (scope, subject_id, percent, is_old, has_storm) as (
    select 'all', 0::bigint, 100, true, true
    union all
    select 'merchant', m.merchant_id, s.percent, m.name = 'kargo', m.name = 'bilet'
      from (values ('market', 30), ('shop', 28), ('bilet', 22), ('kargo', 20)) s (name, percent) join tekil.merchant m on m.name = s.name
    union all
    select 'provider', v.provider_id, s.percent, v.name = 'oldbank', false
      from (values ('bank', 80), ('oldbank', 20)) s (name, percent) join tekil.provider v on v.name = s.name),
counted as materialized (
    select b.*, s.*, n.accepted, n.noise,
           case when s.scope = 'provider' then 0 else (n.accepted * (4 + n.noise % 2) + n.noise % 100) / 100 end
               + case when s.has_storm then 2 * coalesce(b.storm, 0) else 0 end as duplicates,
           case when s.is_old then b.rate * b.outage_seconds / 5000 else 0 end as timeouts
      from bucket b join subject s on s.scope = 'all' or b.has_subjects
     cross join lateral (select (b.luck * (2 * s.percent + 1) / 64 + b.luck) % 10000 as noise) x
     cross join lateral (select x.noise, (b.rate * b.seconds * s.percent / 100
                                          * (100 + (b.luck % 41 - 20) * case when b.step = 1 then 8 when b.step = 10 then 3 else 1 end / 4)
                                          / 100 + x.noise % 1000) / 1000 as accepted) n)
insert into tekil.metric_sample (step_seconds, scope, at, subject_id, seconds, accepted, requests, duplicates, conflicts, latency,
    lock_wait_ms, peak_accepted, peak_conflicts, peak_lock_wait_ms, peak_latency_ms, peak_duplicate_percent, hot_percent,
    unknown_payments, unknown_refunds, reconcile_age_seconds, outbox_backlog, index_bytes)
select c.step, c.scope, c.at, c.subject_id, c.seconds, c.accepted, case when c.scope = 'provider' then 0 else c.accepted + c.duplicates end,
       c.duplicates, c.duplicates,
       -- Cumulative counts for the buckets of tekil.latency_bounds().
       case when c.accepted > 0 then
           array[0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, l.quick * 3 / 10, l.quick * (52 + c.noise % 9) / 100, l.quick * 62 / 100, l.quick * 72 / 100,
                 l.quick * 78 / 100, (l.quick * 96 + 50) / 100, (l.quick * 98 + 50) / 100, l.quick, l.quick, l.quick, l.quick, l.quick, c.accepted,
                 c.accepted, c.accepted, c.accepted, c.accepted, c.accepted, c.accepted] end,
       case c.scope when 'all' then (c.accepted * (c.noise % 5)) / 20 end,
       case c.step when 1 then c.accepted else c.accepted * case c.step when 86400 then 5 else 3 end / 2 / c.seconds + 2
           + case when c.payday > 0 then (4 + c.noise % 3) * c.percent / 100 else 0 end end,
       case c.step when 1 then c.duplicates else least(c.duplicates, case when c.has_storm and c.storm > 0 then 9 else 1 + c.rate * c.percent / 300000 end) end,
       case c.scope when 'all' then case c.step when 1 then (c.accepted * (c.noise % 5)) / 20 else 1 + (c.rate + c.noise % 500) / 2500 end end,
       case when c.step >= 300 then case when c.timeouts > 0 then 4800 else 3000 + c.noise % 300 end end,
       case when c.has_storm and c.storm > 0 then 80 end,
       case c.scope when 'all' then 36 + c.noise % 4 end,
       case when c.is_old then c.unknown_payments else 0 end, case when c.is_old then c.refunds else 0 end,
       case when c.is_old then c.reconcile_age else 0 end,
       case c.scope when 'all' then coalesce(c.backlog, (c.rate + c.noise % 700) / 1000) end,
       case c.scope when 'all' then 14500 * (1000 - c.age / 36000) end
  from counted c
 cross join lateral (select greatest(c.accepted - c.timeouts - (c.accepted * (4 + c.noise % 5) + c.noise % 1000) / 1000, 0) as quick) l
on conflict do nothing
