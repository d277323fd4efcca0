-- The alarms before $1: those of the incidents, and of oldbank's outage from $2 to $3, which lasted until the file of $4.
-- The last hour's follow its samples. Open cases and other waiting work have standing alarms. operations1 has acknowledged them all.
with incident as (select i.* from pg_temp.incidents($1::timestamptz) i),
sample as (select s.* from tekil.metric_sample s where s.scope = 'all' and s.at > $1::timestamptz - interval '1 hour'),
past (kind, subject, priority, began_at, cleared_at, peak, threshold, cause) as (
    values ('provider', 'oldbank', 2, $2::timestamptz + interval '1 minute', $3::timestamptz, 1::numeric, null::bigint, null),
           ('metric', 'unknown_count', 1, $2::timestamptz + ($3::timestamptz - $2::timestamptz) * 11 / 25, $4::timestamptz, 24, 10, 'provider:oldbank')
    union all
    select a.kind, a.subject, a.priority, i.began_at + a.delay::interval, i.ended_at, a.peak, a.threshold, a.cause
      from (values ('outage', 'provider', 'bank', 2, '10 seconds', 1, null, null),
                   ('earlier storm', 'metric', 'duplicate_ratio', 3, '1 minute', 80, 20, 'merchant:bilet'),
                   ('stopped relay', 'metric', 'outbox_backlog', 2, '25 minutes', 3200, 1000, null))
           a (name, kind, subject, priority, delay, peak, threshold, cause)
      join incident i using (name)
    union all
    select 'metric', 'unknown_count', 1, min(s.at), max(s.at) + interval '30 seconds', max(s.unknown_payments), 20, 'provider:bank'
      from sample s where s.step_seconds = 1 and s.unknown_payments > 20
    union all
    select 'metric', 'duplicate_ratio', 3, min(i.began_at) + interval '20 seconds', min(i.ended_at) + interval '80 seconds',
           max(round(100.0 * s.duplicates / s.requests, 3)), 20, 'merchant:bilet'
      from incident i join sample s on s.step_seconds = 60 and s.at between i.began_at and i.ended_at where i.name = 'storm'),
standing as materialized (select c.* from tekil.alarm_conditions($1::timestamptz) c),
raised as (
    insert into tekil.alarm (kind, subject, priority, began_at, raised_at, cleared_at, value, peak, threshold, cause)
    select a.kind, a.subject, a.priority, a.began_at, a.began_at + interval '5 seconds', a.cleared_at, a.peak, a.peak, a.threshold, a.cause
      from past a
    union all
    select c.kind, c.subject, c.priority, c.began_at, c.began_at, null, c.items, c.items, c.threshold, tekil.condition_cause(c.kind, c.subject)
      from standing c)
insert into tekil.alarm_answer (kind, subject, answer, operator_id, at)
select a.kind, a.subject, 'acknowledged', o.operator_id, least(a.at + interval '1 minute', $1::timestamptz)
  from (select p.kind, p.subject, p.began_at as at from past p union all select c.kind, c.subject, c.worsened_at from standing c) a
  join tekil.operator o on o.login = 'operations1'
 order by a.at
