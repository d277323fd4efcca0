-- needs: console/reconciliation/settlement_day
-- Files that tell what providers booked, newest first by (imported_at, file_id), with what each says of itself. Its day is the
-- first that it covers, by the provider's own clock; null where it proves no period.
create view console.settlement_file as
select f.file_id, v.name as provider, f.name, f.profile, f.format, f.kind, f.channel, f.state, f.why, f.proof, f.completeness,
       f.findings, f.sums, f.read_count, f.inserted_count, f.known_count, f.skipped_count, f.rejected_count, f.content_bytes,
       encode(f.content_sha256, 'hex') as content_sha256, f.consequences, f.version, f.imported_by, f.imported_at,
       (extract(epoch from f.imported_at) * 1000000)::bigint as imported_us,
       (extract(epoch from f.covers_from) * 1000000)::bigint as covers_from_us,
       (extract(epoch from f.covers_to) * 1000000)::bigint as covers_to_us,
       console.settlement_day(f.covers_from, coalesce(v.settlement_cut_off, '00:00'),
                              coalesce(v.settlement_zone, 'Europe/Istanbul'))::text as day,
       f.reason
  from tekil.settlement_file f
  join tekil.provider v on v.provider_id = f.provider_id;
grant select on console.settlement_file to tekil_support, tekil_auditor, tekil_admin;
