-- Accepts claims, and leaves the operations $4 to a worker. See tekil.accept_and_queue.
-- The full refunds $7 first get their amounts. The accept reads that result only so that it runs second.
select a.*, (f.amounts ->> a.operation_id::text)::bigint as full_refund_minor
  from tekil.size_full_refunds($1::uuid[], $2::bigint[], nullif($7::uuid[], '{}')) f (amounts),
       tekil.accept_and_queue($1, $2, $3::uuid, $4::uuid[], $5::interval,
                              case when f.amounts is null then $6::text else 'any' end) a
