-- The outages, alarms, imports and restarts of a range, in time order.
select m.mark, floor(extract(epoch from m.at))::bigint, ceil(extract(epoch from m.ended_at))::bigint, m.times, m.subject, m.alarm_kind,
       m.priority, (m.peak * 1000)::bigint, m.threshold, m.cause, (extract(epoch from m.began_at) * 1000000)::bigint
  from console.chart_marks(to_timestamp(:since::bigint), to_timestamp(:until::bigint)) m
 order by m.at, m.mark
