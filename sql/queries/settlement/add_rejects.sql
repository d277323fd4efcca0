-- Keeps records that could not be read, with the first of their bytes.
insert into tekil.settlement_reject (file_id, record_no, physical_line, why, raw, reason)
select $1, r.record_no, r.physical_line, r.why, r.raw, r.reason::jsonb
  from unnest($2::bigint[], $3::bigint[], $4::text[], $5::bytea[], $6::text[]) as r (record_no, physical_line, why, raw, reason)
