-- Accepts claims, and leaves the operations $4 to a worker. See tekil.accept_and_queue.
select * from tekil.accept_and_queue($1::uuid[], $2::bigint[], $3::uuid, $4::uuid[], $5::interval, $6::text)
