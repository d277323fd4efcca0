-- The id that receivers deduplicate by. It includes the kind, because a restored database can use a sequence number again
-- for another event. Standard Webhooks forbids a dot in it.
create or replace function tekil.message_id(operation_id uuid, sequence int, kind text) returns text
    language sql immutable parallel safe
    return operation_id::text || '_' || sequence::text || '_' || kind;
revoke all on function tekil.message_id(uuid, int, text) from public;
grant execute on function tekil.message_id(uuid, int, text) to tekil_engine;
