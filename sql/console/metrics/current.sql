-- Each metric's current value and threshold in thousandths, and its active alarm.
select m.metric, (m.value * 1000)::bigint, m.threshold * 1000, m.alarm_priority from console.metrics() m
