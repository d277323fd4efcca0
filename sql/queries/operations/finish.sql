-- Records the outcomes of attempts and inquiries. See tekil.finish_operations.
select operation_id, result, status, response_status, response_body
  from tekil.finish_operations($1::uuid[], $2::bigint[], $3::int[], $4::text[], $5::text[], $6::text[], $7::int[], $8::text[],
           $9::uuid, $10::boolean[], $11::bigint[], $12::boolean[], $13::text[])
