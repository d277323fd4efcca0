-- needs: messages/event_digest versions/is_version_2_event
-- The id that receivers deduplicate by. A restored database can use a sequence number again for another event, so the id
-- includes the kind, and a refund's id from the body. Standard Webhooks forbids a dot in it.
-- A correction or an update can recur with other data, so the ids of version 2's events include a digest.
create or replace function tekil.message_id(operation_id uuid, sequence int, kind text, body text) returns text
    language sql immutable parallel safe
    return operation_id::text || '_' || sequence::text || '_' || kind || case
        when tekil.is_version_2_event(kind) then coalesce('_' || tekil.event_digest(body), '')
        when starts_with(kind, 'Refund') then coalesce('_' || nullif(left(split_part(left(body, 200), '"refundId":"', 2), 36), ''), '') else '' end;
revoke all on function tekil.message_id(uuid, int, text, text) from public;
grant execute on function tekil.message_id(uuid, int, text, text) to tekil_engine;
