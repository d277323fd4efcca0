-- The imports of this content ($1) from before the profiles were corrected, for one provider ($2) or, if that is empty, for any.
select f.file_id, v.name, f.name || ', ' || tekil.utc_text(f.imported_at), f.profile, f.format, f.kind,
       f.inserted_count + f.known_count, f.skipped_count, f.rejected_count, f.content_bytes
  from tekil.settlement_file f join tekil.provider v on v.provider_id = f.provider_id
 where f.content_sha256 = $1::bytea and f.has_schema27_identity and f.state = 'imported' and $2::text in ('', v.name)
 order by f.file_id
