-- Undelivered messages.

-- Undelivered messages, without their payloads. Select one stage and one state to read them in the order of next_at from an index.
-- A message is blocked while an earlier one of its payment or withdrawal is still in the same stage. A withdrawal's invoice_id is its reference.
create view console.message as
select u.stage || ':' || u.message_id as id, u.stage, u.message_id, u.operation_id, u.type, u.state, u.tries, u.next_at,
       (extract(epoch from u.next_at) * 1000000)::bigint as next_us,
       (extract(epoch from u.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from u.retry_until) * 1000000)::bigint as retry_until_us,
       coalesce(left(u.last_error, 1000), d.reason) as last_error, m.name as merchant, coalesce(p.invoice_id, w.reference) as invoice_id,
       case u.stage
           when 'outbox' then exists (select from tekil.outbox_message e
                                       where e.operation_id = u.operation_id and e.sequence < u.sequence and e.state <> 'sent')
           when 'webhook' then exists (select from tekil.webhook_delivery e
                                        where e.operation_id = u.operation_id and e.sequence < u.sequence)
           else false end as is_blocked,
       d.reason is not null as is_endpoint_disabled
  from tekil.undelivered_message u
  left join tekil.payment p on p.operation_id = u.operation_id
  left join tekil.withdrawal w on w.withdrawal_id = u.operation_id
  left join tekil.merchant m on m.merchant_id = coalesce(p.merchant_id, w.merchant_id)
  left join lateral (select 'the endpoint is disabled, because it returned HTTP 410' as reason from tekil.webhook_endpoint e
                      where u.stage = 'webhook' and e.merchant_id = m.merchant_id and e.disabled_at is not null offset 0) d on true;
grant select on console.message to tekil_support, tekil_auditor, tekil_admin;

-- The first 16,000 characters of each undelivered message, and a webhook's destination.
-- The URL's credentials, query and fragment are left out, because they can hold a token.
create view console.message_content as
select u.stage, u.message_id, u.operation_id,
       case when console.reads_customers() then substr(d.body, 1, 16000) end as payload,
       octet_length(d.body) as payload_bytes,
       (select regexp_replace(substring(e.url from '^[^?#]*'), '^(https?://)[^/]*@', '\1')
          from tekil.message_owner p join tekil.webhook_endpoint e on e.merchant_id = p.merchant_id
         where u.stage = 'webhook' and p.operation_id = u.operation_id) as endpoint
  from tekil.undelivered_message u
 cross join lateral (select coalesce(u.body, console.derived_body(u.operation_id,
                                case u.type when 'payment.requested' then 'requested' else 'response' end)) as body) d;
grant select on console.message_content to tekil_support, tekil_auditor, tekil_admin;

-- The size of each stage, in one row. The outbox backlog is exact and includes parked messages; other counts stop at 10,000.
create view console.message_summary as
select (select coalesce(sum(c.messages), 0)::bigint from tekil.outbox_backlog_change c) as outbox_backlog,
       (select (extract(epoch from o.created_at) * 1000000)::bigint from tekil.outbox_message o
         where o.state = 'pending' order by o.next_at limit 1) as oldest_us,
       (select count(*) from (select from tekil.queue_message q where q.state = 'pending' order by q.next_at limit 10000) n) as queued,
       (select count(*) from (select from tekil.webhook_delivery w where w.state = 'pending' order by w.next_at limit 10000) n) as webhooks,
       (select count(*) from ((select from tekil.outbox_message o where o.state = 'parked' order by o.next_at limit 10000)
                              union all (select from tekil.queue_message q where q.state = 'parked' order by q.next_at limit 10000)
                              union all (select from tekil.webhook_delivery w where w.state = 'parked' order by w.next_at limit 10000)
                              limit 10000) n) as parked,
       exists (select from console.engine_instance i where i.state = 'running' and 'relay' = any (i.roles)) as has_relay,
       exists (select from console.engine_instance i where i.state = 'running' and 'worker' = any (i.roles)) as has_worker;
grant select on console.message_summary to tekil_support, tekil_auditor, tekil_admin;

-- One action on up to 5,000 ids of console.message: 'retry', or 'discard', which needs a reason and takes only parked messages.
-- The facts count the messages that were changed (done) and those that were gone, busy or in another state (skipped).
create function console.work_on_messages(client_action_id uuid, act text, ids text[], reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.messages', jsonb_build_array(act, ids, reason));
begin
    if answer is null then
        answer := tekil.work_on_messages(tekil.caller(), client_action_id, act, ids, reason);
        perform tekil.end_act(client_action_id, 'desk.messages', 'messages', answer,
            (answer -> 'facts') || jsonb_build_object('act', left(act, 20)));
    end if;
    return answer;
end
$$;
grant execute on function console.work_on_messages(uuid, text, text[], text) to tekil_operations;
