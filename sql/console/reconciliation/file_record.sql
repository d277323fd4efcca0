-- One settlement file with its own proof, and the request that is open for what follows from it.
select f.file_id, f.name, f.provider, f.profile, f.format, f.kind, f.channel, f.state, f.why, f.proof, f.completeness,
       f.findings::text, f.sums::text, f.read_count, f.inserted_count, f.known_count, f.skipped_count, f.rejected_count,
       f.content_sha256, f.consequences, f.imported_by, f.imported_us, f.covers_from_us, f.covers_to_us, f.day,
       (select count(*) from console.settlement_exception x where x.file_id = f.file_id and x.is_open),
       (select r.request_id::text from console.action_request r
         where r.kind in ('apply_settlement', 'void_settlement', 'confirm_layout') and r.object_id = f.file_id::text and r.is_open limit 1),
       f.content_bytes, f.reason::text, f.posted_lines,
       (select jsonb_agg(jsonb_build_object('why', q.why, 'reason', q.reason) order by q.why)::text
          from console.layout_question q where q.file_id = f.file_id)
  from console.settlement_file f where f.file_id = :file_id::bigint
