-- A merchant's payments of the last 24 hours: all, Completed and Failed. Then its inbox items and Unknown operations, and its
-- waiting and parked webhooks. Each of these is counted up to 10,001.
select coalesce(sum(i.payments), 0)::bigint, coalesce(sum(i.completed), 0)::bigint, coalesce(sum(i.failed), 0)::bigint,
       (select count(*) from (select from console.inbox w where w.merchant = :name limit 10001) x),
       (select count(*) from (select from console.inbox w
                               where w.merchant = :name and w.kind in ('payment', 'refund', 'withdrawal') and w.status = 'Unknown'
                               limit 10001) x),
       (select count(*) from (select from console.undelivered_webhook w
                               where w.merchant = :name and w.state = 'pending' limit 10001) x),
       (select count(*) from (select from console.undelivered_webhook w
                               where w.merchant = :name and w.state = 'parked' limit 10001) x)
  from (select extract(epoch from statement_timestamp())::bigint) n (now),
       console.insights(array[n.now - 86400], array[n.now + 1], '', :name, '', '') i
