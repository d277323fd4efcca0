-- Locks a message and returns its state. Returns nulls if it is gone or an engine is handling it, so an operator never waits.
create or replace function tekil.lock_message(stage text, message_id text, operation_id uuid, sequence int,
    out state text, out next_at timestamptz)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    case stage
    when 'outbox' then
        select o.state, o.next_at into state, next_at from tekil.outbox_message o
         where o.operation_id = lock_message.operation_id and o.sequence = lock_message.sequence for update skip locked;
    when 'queue' then
        select q.state, q.next_at into state, next_at from tekil.queue_message q
         where q.message_id = lock_message.message_id for update skip locked;
    when 'webhook' then
        select w.state, w.next_at into state, next_at from tekil.webhook_delivery w
         where w.operation_id = lock_message.operation_id and w.sequence = lock_message.sequence for update skip locked;
    end case;
end
$$;
revoke all on function tekil.lock_message(text, text, uuid, int) from public;
