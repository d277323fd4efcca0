-- Any layer may add a row to the audit log, and none may change one. The folder admin seals and verifies the log.

-- Adds a row to the audit log, in the caller's transaction: what is not committed was not done, and is not told.
-- actor_kind is person (with the login's oid), owner (tekild admin, with what ran it) or engine. The row waits for a seal.
create or replace function tekil.write_audit(actor_kind text, actor_oid oid, actor text, act text, subject text,
    client_action_id uuid, facts jsonb) returns void
    language plpgsql -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    with added as (
        insert into tekil.audit_log (at, actor_kind, actor_oid, actor, act, subject, client_action_id, facts)
        values (clock_timestamp(), write_audit.actor_kind, write_audit.actor_oid, write_audit.actor, write_audit.act,
                write_audit.subject, write_audit.client_action_id, coalesce(write_audit.facts, '{}'))
        returning entry_id)
    insert into tekil.audit_unsealed (entry_id) select a.entry_id from added a;
end
$$;
grant execute on function tekil.write_audit(text, oid, text, text, text, uuid, jsonb) to tekil_engine;

-- Audits a resolution that bypassed dual approval under the session's real login, and raises the override alarm.
create or replace function tekil.record_override(act text, subject text, facts jsonb) returns void
    language sql security definer
    set search_path = pg_catalog
as $$
    select tekil.write_audit('owner', null, session_user::text, act, subject, null, facts);
    insert into tekil.alarm_event (kind, subject) values ('override', record_override.subject);
$$;
grant execute on function tekil.record_override(text, text, jsonb) to tekil_engine;

-- Trigger that makes a table append-only.
create or replace function tekil.refuse_change() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    raise exception '% is append-only: % is refused', tg_table_name, tg_op using errcode = 'P0001';
end
$$;
