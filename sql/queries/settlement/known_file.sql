-- The import that had this content, if there was one, and whether it was read by this profile ($3, $4: its version) too. A
-- quarantined one counts for its own profile only. $5: the sums of the new reading.
select f.file_id, f.state, f.name, tekil.utc_text(f.imported_at), f.why, f.consequences,
       f.profile = $3 and f.profile_version is not distinct from $4 as is_read_so, f.has_schema27_identity, f.sums = $5::jsonb as has_same_sums,
       f.reason::text
  from tekil.settlement_file f
 where f.provider_id = $1 and f.content_sha256 = $2::bytea
   and (f.state in ('importing', 'imported') or f.state = 'quarantined' and f.profile = $3)
 order by f.state limit 1
