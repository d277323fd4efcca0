-- The merchant's event at this position.
select tekil.event_json(e) from tekil.merchant_event e where e.merchant_id = $1 and e.position = $2
