-- Stores an engine's refusals. See tekil.record_refusals.
select tekil.record_refusals($1::bigint[], $2::text[], $3::bigint[], $4::bigint[], $5::bigint[], $6::text[], $7::text[], $8::bigint[],
                             $9::text[], $10::bigint[], $11::bigint[])
