-- The example of Start here for operations: the oldest Unknown payment.
select u.record_id::text from console.inbox u where u.kind = 'payment' order by u.opened_at limit 1
