-- Stores this engine's per-second traffic counts.
select tekil.record_traffic($1::bigint[], $2::text[], $3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[], $7::bigint[], $8::text[])
