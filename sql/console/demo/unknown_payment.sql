-- The example of Start here for operations: the oldest Unknown payment, as the Unknown page names it.
select u.item_id from console.inbox u where u.kind = 'payment' order by u.opened_at limit 1
