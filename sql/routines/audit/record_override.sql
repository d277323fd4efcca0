-- needs: audit/write_audit
-- Audits a resolution that bypassed dual approval under the session's real login, and raises the override alarm.
create or replace function tekil.record_override(act text, subject text, facts jsonb) returns void
    language sql security definer
    set search_path = pg_catalog
as $$
    select tekil.write_audit('owner', null, session_user::text, act, subject, null, facts);
    insert into tekil.alarm_event (kind, subject) values ('override', record_override.subject);
$$;
revoke all on function tekil.record_override(text, text, jsonb) from public;
grant execute on function tekil.record_override(text, text, jsonb) to tekil_engine;
