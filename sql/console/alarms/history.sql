-- The active alarms and the latest cleared ones, with peak and operator response. The first columns match now.sql.
select h.kind, h.subject, h.priority, (h.peak * 1000)::bigint, h.began_us, h.threshold, h.cause, coalesce(a.answer, 'open'),
       a.answered_by, a.at_us, a.until_us, a.reason, h.alarm_id, h.raised_us, h.cleared_us
  from (select x.* from console.alarm_history x order by x.cleared_at desc limit :limit) h
  left join lateral (select r.* from console.alarm_answer r
                      where r.kind = h.kind and r.subject = h.subject and coalesce(r.until_us, r.at_us) >= h.began_us
                        and r.at_us <= coalesce(h.cleared_us, r.at_us)
                      order by r.answer_id desc limit 1) a on true
 order by h.cleared_us is not null, h.raised_us desc, h.alarm_id desc
