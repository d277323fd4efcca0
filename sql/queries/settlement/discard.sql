-- Deletes a portion of one staged file that has no importer in another session, of this provider ($1) or, if that is null, of any.
-- No row: there is no such file.
select tekil.discard_import(f.provider_id)
  from (select s.provider_id
          from (select t.provider_id from tekil.settlement_turn t
                 where t.staged_file_id is not null and t.provider_id = coalesce($1::bigint, t.provider_id) offset 0) s
         where pg_try_advisory_xact_lock('tekil.settlement_turn'::regclass::oid::int, s.provider_id::int) limit 1) f
