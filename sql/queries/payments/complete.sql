-- Finishes the ordinary charges of a batch. See tekil.complete_charges.
select operation_id, response_body from tekil.complete_charges($1::uuid[], $2::text[], $3::int[], $4::text[], $5::uuid, $6::boolean)
