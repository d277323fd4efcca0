-- A merchant's payments of the last 24 hours: all, Completed and Failed. Then its rows in the inbox, and its Unknown
-- operations. Then its waiting and its parked webhooks, each counted up to 10,001.
select p.payments, p.completed, p.failed, w.items, w.unknown,
       (select count(*) from (select from console.undelivered_webhook d
                               where d.merchant = :name and d.state = 'pending' limit 10001) x),
       (select count(*) from (select from console.undelivered_webhook d
                               where d.merchant = :name and d.state = 'parked' limit 10001) x)
  from (select coalesce(sum(i.payments), 0)::bigint, coalesce(sum(i.completed), 0)::bigint, coalesce(sum(i.failed), 0)::bigint
          from (select extract(epoch from statement_timestamp())::bigint) n (now),
               console.insights(array[n.now - 86400], array[n.now + 1], '', :name, '', '') i) p (payments, completed, failed),
       (select count(distinct coalesce(i.cluster, i.problem)), count(*) filter (where i.kind in ('payment', 'refund', 'withdrawal'))
          from console.problem_items() i where i.merchant = :name) w (items, unknown)
