-- Queues a test event for the merchant. Returns its position, and whether there is an endpoint.
select p.position, p.position is not null from tekil.send_test_event($1) p (position)
