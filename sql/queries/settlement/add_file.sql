-- Begins a file's import, or keeps a file whose proof fails ($16 says why). Held ones with the same content, read otherwise, give way.
with held as materialized (
    select array(select f.file_id from tekil.settlement_file f
                  where f.provider_id = $1 and f.content_sha256 = $8::bytea and f.consequences = 'held' and f.state = 'imported'
                    and $16::text is null) as ids),
gone as materialized (select tekil.withdraw_settlement(h.ids, 'its content was read in another way') as done from held h),
turn as (update tekil.settlement_turn t set has_withdrawn = cardinality(h.ids) > 0 from held h where t.provider_id = $1)
insert into tekil.settlement_file (provider_id, profile, format, kind, name, channel, raw_sha256, content_sha256, content_bytes,
    proof, completeness, findings, sums, read_count, skipped_count, rejected_count, state, why, consequences, imported_by,
    profile_version, members, reason, imported_at)
select $1, $2, $3, $4, $5, $6, $7::bytea, $8::bytea, $9::bigint, $10, $11, $12::jsonb, $13::jsonb, $14::bigint, $15::bigint,
       $17::bigint, case when $16::text is null then 'importing' else 'quarantined' end, $16, $18, $19, $20::int,
       $21::jsonb, $22::jsonb, clock_timestamp()
  from gone
returning file_id
