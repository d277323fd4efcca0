-- Stores an engine's refusals. See the two functions.
select tekil.record_refusals($1::bigint[], $2::text[], $3::bigint[], $4::bigint[], $5::bigint[], $6::text[], $7::text[], $8::bigint[],
                             $9::text[], $10::bigint[], $11::bigint[]),
       tekil.record_provider_refusals($12::bigint[], $13::text[], $14::bigint[], $15::bigint[])
