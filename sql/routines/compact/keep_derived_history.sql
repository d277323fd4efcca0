-- Trigger that keeps the derived rows of a Completed compact payment as they are. Only the owner may correct them.
create or replace function tekil.keep_derived_history() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if (new.is_compact, new.status, new.completed_at, new.accepted_at, new.accepted_by, new.provider_reference, new.send_before, new.end_event)
       is distinct from
       (old.is_compact, old.status, old.completed_at, old.accepted_at, old.accepted_by, old.provider_reference, old.send_before, old.end_event)
       and not pg_has_role('tekil_owner', 'usage') then
        raise exception 'the history of payment % is append-only', old.operation_id using errcode = 'P0001';
    end if;
    return null;
end
$$;
revoke all on function tekil.keep_derived_history from public;
create or replace trigger derived_history after update on tekil.payment
    for each row when (old.is_compact and old.completed_at is not null) execute function tekil.keep_derived_history();
