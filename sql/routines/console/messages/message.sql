-- needs: console/version desk/undelivered_message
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
