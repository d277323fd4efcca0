-- The states of refunds that somebody waits for.
select r.refund_id, r.status, tekil.refund_json(r), tekil.refund_snapshot(r.refund_id)
  from tekil.refund r where r.refund_id = any ($1::uuid[])
