-- needs: messages/event_message messages/retry_webhooks
-- Queues a kept event for its merchant's endpoint, with the undelivered events that could hold it back. False without an endpoint.
create or replace function tekil.resend_event(merchant bigint, place bigint) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    event tekil.merchant_event;
begin
    perform from tekil.webhook_endpoint w where w.merchant_id = merchant for no key update;
    if not found then
        return false;
    end if;
    select * into event from tekil.merchant_event e where e.merchant_id = merchant and e.position = place;
    if found then
        insert into tekil.webhook_delivery (operation_id, sequence, merchant_id, kind, body, next_at, created_at)
        values (event.operation_id, event.sequence, merchant, event.kind, tekil.event_message(event), clock_timestamp(), event.created_at)
        on conflict do nothing;
        perform tekil.retry_webhooks(merchant, event.operation_id);
    end if;
    return true;
end
$$;
revoke all on function tekil.resend_event from public;
grant execute on function tekil.resend_event to tekil_engine;
