-- The idempotency key of an operation that no merchant requested. A merchant's keys are ASCII, so none can equal it.
create or replace function tekil.internal_key(id uuid) returns text
    language sql immutable parallel safe
    return '§' || id::text;
revoke all on function tekil.internal_key from public;
grant execute on function tekil.internal_key to tekil_engine;
