-- Deletes the messages that the broker has confirmed, and queues the webhooks among them. Affects one row for each webhook.
with sent as (
    delete from tekil.outbox_message m using unnest($1::uuid[], $2::int[]) as i (operation_id, sequence)
     cross join lateral (select x.ctid from tekil.outbox_message x
                          where x.operation_id = i.operation_id and x.sequence = i.sequence offset 0) r
     where m.ctid = r.ctid
    returning m.operation_id, m.sequence, m.kind, m.body, m.created_at)
insert into tekil.webhook_delivery (operation_id, sequence, merchant_id, kind, body, next_at, created_at)
select s.operation_id, s.sequence, e.merchant_id, s.kind,
       tekil.message_json(s.kind, s.created_at, s.sequence,
           coalesce(s.body, (select t.response from tekil.payment_text t where t.operation_id = s.operation_id))), now(), s.created_at
  from sent s
 cross join lateral (select w.merchant_id from tekil.webhook_endpoint w
                      where w.merchant_id = (select p.merchant_id from tekil.message_owner p where p.operation_id = s.operation_id limit 1)
                        and w.created_at <= s.created_at offset 0) e
 where exists (select from tekil.webhook_endpoint) and s.kind not in ('PaymentRequested', 'RefundRequested')
on conflict do nothing
