-- needs: messages/resend_event messages/next_event_position
-- Queues a test event, unless one is still waiting, and returns its position. Null without an endpoint.
create or replace function tekil.send_test_event(merchant bigint) returns bigint
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    place bigint;
begin
    select w.test_position into place from tekil.webhook_endpoint w where w.merchant_id = merchant for no key update;
    if not found then
        return null;
    end if;
    if not exists (select from tekil.merchant_event e join tekil.webhook_delivery d on d.operation_id = e.operation_id
                    where e.merchant_id = merchant and e.position = place) then
        place := tekil.next_event_position(merchant);
        insert into tekil.merchant_event (merchant_id, position, operation_id, created_at, sequence, kind, body)
        values (merchant, place, gen_random_uuid(), now(), 1, 'WebhookTest', '{}');
        update tekil.webhook_endpoint w set test_position = place where w.merchant_id = merchant;
    end if;
    perform tekil.resend_event(merchant, place);
    return place;
end
$$;
revoke all on function tekil.send_test_event from public;
grant execute on function tekil.send_test_event to tekil_engine;
