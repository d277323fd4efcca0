-- needs: desk/lock_message
-- Deletes a message if it is parked, and returns whether it did.
create or replace function tekil.discard_message(stage text, message_id text, operation_id uuid, sequence int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if (tekil.lock_message(stage, message_id, operation_id, sequence)).state is distinct from 'parked' then
        return false;
    end if;
    case stage
    when 'outbox' then
        delete from tekil.outbox_message o where o.operation_id = discard_message.operation_id and o.sequence = discard_message.sequence;
    when 'queue' then
        delete from tekil.queue_message q where q.message_id = discard_message.message_id;
    when 'webhook' then
        delete from tekil.webhook_delivery w where w.operation_id = discard_message.operation_id and w.sequence = discard_message.sequence;
    end case;
    return true;
end
$$;
revoke all on function tekil.discard_message(text, text, uuid, int) from public;
