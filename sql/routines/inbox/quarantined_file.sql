-- The quarantined settlement files that no import of the same content or name has replaced.
create or replace view tekil.quarantined_file as
select f.file_id, f.provider_id, f.name, f.imported_at
  from tekil.settlement_file f
 where f.state = 'quarantined'
   and not exists (select from tekil.settlement_file g
                    where g.provider_id = f.provider_id and g.state = 'imported'
                      and (g.content_sha256 = f.content_sha256 or g.name = f.name and g.file_id > f.file_id));
