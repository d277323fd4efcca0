-- needs: messages/event_message messages/message_id messages/message_owner versions/versioned_message
-- A kept event with its id and the state of its delivery. `data` stays last, where engines look for a saved card.
create or replace function tekil.event_json(event tekil.merchant_event) returns text
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
declare
    id constant text := tekil.message_id(event.operation_id, event.sequence, event.kind, event.body);
    delivery json;
begin
    select json_build_object('status', case d.state when 'parked' then 'failed' else 'pending' end, 'attempts', d.tries,
               'lastError', coalesce(d.last_error, case when w.disabled_at is not null then w.last_error end),
               'nextAttemptAt', case when d.state = 'pending' and w.disabled_at is null then tekil.utc_text(d.next_at) end)
      into delivery from tekil.webhook_delivery d join tekil.webhook_endpoint w on w.merchant_id = d.merchant_id
     where d.operation_id = event.operation_id and d.sequence = event.sequence;
    if not found then
        select json_build_object('status', case when a.facts ? 'error' then 'failed' else 'delivered' end,
                                 'attempts', a.facts -> 'attempt', 'lastError', a.facts -> 'error')
          into delivery
          from coalesce(event.test_result, (
                   select k.facts from (select * from tekil.message_owner x where x.operation_id = event.operation_id limit 1) o
                    cross join lateral (select * from tekil.key_event x
                                         where x.merchant_id = o.merchant_id and x.idempotency_key = o.idempotency_key offset 0) k
                    where k.kind = 'webhook' and k.facts ->> 'eventId' = id order by k.event_id desc limit 1)) a (facts)
         where a.facts is not null;
    end if;
    return concat('{"id":"', id, '",', '"delivery":' || json_strip_nulls(delivery) || ',',
                  substr(tekil.versioned_message(event.merchant_id, tekil.event_message(event)), 2));
end
$$;
revoke all on function tekil.event_json from public;
grant execute on function tekil.event_json to tekil_engine;
