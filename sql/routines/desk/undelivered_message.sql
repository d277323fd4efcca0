-- The messages of all three stages. Each branch is a plain table, so a condition on the stage leaves that table's indexes.
-- The id and the type repeat tekil.message_id and tekil.message_type, which operators' logins may not execute.
create or replace view tekil.undelivered_message as
select m.stage, m.message_id, m.operation_id, m.sequence,
       lower(regexp_replace(m.kind, '^(Payment|Refund|Dispute|Withdrawal|Webhook)', '\1.') collate "C") as type,
       m.state, m.tries, m.next_at, m.retry_until, m.last_error, m.created_at, m.body
  from (select 'outbox' as stage, (o.operation_id::text || '_' || o.sequence::text || '_' || o.kind
                   || case when starts_with(o.kind, 'Refund')
                      then coalesce('_' || substring(substr(o.body, 1, 200) from '"refundId":"([0-9a-f-]{36})"'), '') else '' end)
               collate "C" as message_id,
               o.operation_id, o.sequence, o.kind collate "C" as kind, o.state, o.tries, o.next_at,
               null::timestamptz as retry_until, o.last_error, o.created_at, o.body
          from tekil.outbox_message o
        union all
        select 'queue', q.message_id, q.operation_id, null::int, substring(q.message_id from '_((?:Payment|Refund)[A-Za-z]{1,20})$'),
               q.state, q.tries, q.next_at, null::timestamptz, q.last_error, q.created_at, q.body
          from tekil.queue_message q
        union all
        select 'webhook', (w.operation_id::text || '_' || w.sequence::text || '_' || w.kind
                   || case when starts_with(w.kind, 'Refund')
                      then coalesce('_' || substring(substr(w.body, 1, 200) from '"refundId":"([0-9a-f-]{36})"'), '') else '' end)
               collate "C", w.operation_id, w.sequence,
               w.kind collate "C", w.state, w.tries, w.next_at, w.retry_until, w.last_error, w.created_at, w.body
          from tekil.webhook_delivery w) m
 where m.state <> 'sent';
