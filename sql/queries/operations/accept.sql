-- Accepts claims of the kind $9, and opens the first attempt of those with a request body in $5. See tekil.accept_operations.
select * from tekil.accept_operations($9::text, $1::uuid[], $2::bigint[], $3::uuid, $4::boolean, $5::text[], $6::int[],
                  $7::interval, $8::interval)
