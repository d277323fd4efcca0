-- operations.accept for a batch of charges, without the call in between.
select *, null::text from tekil.accept_payments($1::uuid[], $2::bigint[], $3::uuid, $4::boolean, $5::text[], $6::int[], $7::interval, $8::interval)
