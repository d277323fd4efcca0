-- The rows and bytes of the tables that must not grow with the payments: queues, logs that a job consumes, and rows that are only updated.
select c.relname,
       (xpath('/row/n/text()', query_to_xml(format('select count(*) as n from tekil.%I', c.relname), false, true, '')))[1]::text::bigint,
       pg_total_relation_size(c.oid)
  from pg_class c
 where c.relnamespace = 'tekil'::regnamespace and c.relkind = 'r'
   and c.relname in ('outbox_message', 'outbox_backlog_change', 'queue_message', 'webhook_delivery', 'payment_flow', 'unfolded_credit',
                     'audit_unsealed', 'insight_change', 'payment_segment_change', 'clearing_change', 'engine_beat', 'account',
                     'account_shard')
 order by 1
