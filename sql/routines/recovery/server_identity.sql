-- What a restore changes. A dump or pg_upgrade has another system identifier, database oid or table oid; point-in-time
-- recovery and promotion start a new timeline. A disk snapshot changes nothing. A value that the server hides is left out.
create or replace function tekil.server_identity() returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    identity jsonb := jsonb_build_object('table', 'tekil.server_state'::regclass::oid,
        'database', (select d.oid from pg_database d where d.datname = current_database()));
begin
    begin
        identity := identity || jsonb_build_object('system', (select s.system_identifier::text from pg_control_system() s));
    exception when insufficient_privilege or feature_not_supported or undefined_function then
        null;
    end;
    begin
        identity := identity || jsonb_build_object('timeline', left(pg_walfile_name(pg_current_wal_lsn()), 8));
    exception when insufficient_privilege or feature_not_supported or undefined_function or object_not_in_prerequisite_state then
        null;
    end;
    return identity;
end
$$;
revoke all on function tekil.server_identity() from public;
grant execute on function tekil.server_identity() to tekil_engine;

-- An upgraded database is covered from its migration on.
update tekil.server_state s set identity = tekil.server_identity()
 where s.identity is null and exists (select from tekil.engine_instance);
