-- The active alarms, most urgent first, with the latest operator response. An acknowledgement holds until the alarm
-- worsens; a shelved alarm is silent until its time is over.
select w.kind, w.subject, w.priority, (w.value * 1000)::bigint, w.began_us, w.threshold, w.cause,
       case when a.answer = 'shelved' and a.until_us > (extract(epoch from clock_timestamp()) * 1000000)::bigint then 'shelved'
            when a.answer = 'acknowledged' and a.at_us >= w.worsened_us then 'acknowledged'
            else 'open' end,
       a.answered_by, a.at_us, a.until_us, a.reason
  from console.active_alarms() w
  left join lateral (select r.* from console.alarm_answer r where r.kind = w.kind and r.subject = w.subject
                      order by r.answer_id desc limit 1) a on true
 order by w.priority, w.began_us, w.kind, w.subject
