-- needs: desk/lock_message messages/enable_webhook
-- Makes a message due now, and returns whether that changed it. Only a parked message gets a new retry budget.
-- A message that is already due keeps its place in the queue. Retrying a webhook enables its endpoint, if a 410 disabled that.
create or replace function tekil.retry_message(stage text, message_id text, operation_id uuid, sequence int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    was_disabled boolean := false;
    locked record;
    is_parked boolean;
begin
    if stage = 'webhook' then
        was_disabled := (select tekil.enable_webhook(w.merchant_id) from tekil.webhook_delivery w
                          where w.operation_id = retry_message.operation_id and w.sequence = retry_message.sequence) is true;
    end if;
    locked := tekil.lock_message(stage, message_id, operation_id, sequence);
    is_parked := locked.state = 'parked';
    if (is_parked or locked.next_at > moment) is not true then
        return was_disabled;
    end if;
    case stage
    when 'outbox' then
        update tekil.outbox_message o set state = 'pending', next_at = moment, tries = case when is_parked then 0 else o.tries end
         where o.operation_id = retry_message.operation_id and o.sequence = retry_message.sequence;
    when 'queue' then
        update tekil.queue_message q set state = 'pending', next_at = moment, tries = case when is_parked then 0 else q.tries end
         where q.message_id = retry_message.message_id;
    when 'webhook' then
        update tekil.webhook_delivery w set state = 'pending', next_at = moment, tries = case when is_parked then 0 else w.tries end,
               retry_until = case when not is_parked then w.retry_until end
         where w.operation_id = retry_message.operation_id and w.sequence = retry_message.sequence;
    end case;
    return true;
end
$$;
revoke all on function tekil.retry_message(text, text, uuid, int) from public;
