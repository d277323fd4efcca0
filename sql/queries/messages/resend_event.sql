-- Queues the merchant's event with this id. Returns its position, and whether there is an endpoint.
select p.position, tekil.resend_event($1, p.position) from tekil.find_event($1, $2) p (position)
