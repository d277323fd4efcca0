-- needs: versions/is_version_2_event
-- Whether an API version has this kind of event. A test event is sent only on request, so every version has it.
create or replace function tekil.has_event(version int, kind text) returns boolean
    language sql immutable parallel safe
    return version > 1 or kind = 'WebhookTest' or not tekil.is_version_2_event(kind);
revoke all on function tekil.has_event from public;
grant execute on function tekil.has_event to tekil_engine;
