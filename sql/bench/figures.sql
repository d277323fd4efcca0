-- The figures that benchmarks read.

-- name: unpurged
-- Whether a key that expired more than $1 ago still waits for the purge.
select exists (select from tekil.idempotency_record r
                where r.status in ('Completed', 'Failed') and r.expires_at < now() - $1::interval)

-- name: sampler_process
-- The PostgreSQL process that serves the metric sampler.
select a.pid from pg_stat_activity a where a.application_name = 'tekil metrics' and a.datname = current_database()

-- name: short_lived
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

-- name: server
-- The server, as a measurement has to name it.
select current_setting('server_version'), current_setting('fsync'), current_setting('synchronous_commit'),
       current_setting('full_page_writes'), current_setting('shared_buffers'), current_setting('max_wal_size'),
       current_setting('checkpoint_timeout'), current_setting('wal_compression'), current_setting('data_checksums'),
       pg_backend_pid()

-- name: recovery
-- When the payments of a dead engine were taken over and ended, in microseconds from the start of the one that did.
with start as (select max(e.started_at) as at from tekil.engine_instance e),
     taken as (select k.operation_id, min(k.at) as at from tekil.key_event k where k.kind = 'takeover' group by 1)
select count(*), (extract(epoch from max(t.at) - max(s.at)) * 1000000)::bigint,
       (extract(epoch from max(r.completed_at) - max(s.at)) * 1000000)::bigint,
       count(*) filter (where r.completed_at is not null)
  from taken t cross join start s join tekil.idempotency_record r on r.operation_id = t.operation_id

-- name: table_bytes
-- The bytes of each table with its indexes.
select c.relname, pg_total_relation_size(c.oid) from pg_class c where c.relnamespace = 'tekil'::regnamespace and c.relkind = 'r'

-- name: wal
-- The position of the write-ahead log, in bytes.
select (pg_current_wal_lsn() - '0/0')::bigint

-- name: outbox_backlog
-- The number of unsent messages, from the counter.
select coalesce(sum(c.messages), 0) from tekil.outbox_backlog_change c

-- name: message_processes
-- The PostgreSQL processes of the relay, the worker and the webhook sender. The last two share theirs with other jobs.
select a.pid from pg_stat_activity a where a.application_name in ('tekil relay', 'tekil background')

-- name: open_checkouts
-- The checkouts that await their customers, and those of them that are due for an inquiry.
select count(*), count(*) filter (where s.inquiry_at <= now()) from tekil.staged_payment s where s.reached = 'AwaitingCustomer'

-- name: completed_operations
-- The Completed payments, refunds and transfers.
select (select count(*) from tekil.payment p where p.status = 'Completed'), (select count(*) from tekil.refund f where f.status = 'Completed'),
       (select count(*) from tekil.merchant_transfer t where t.status = 'Completed')

-- name: engine_process
-- The process of the engine that serves this URL on this host.
select e.pid from tekil.engine_instance e where e.http = $1 and e.host = $2 and e.ended_at is null
 order by e.started_at desc limit 1

-- name: tables
-- What the tables and their indexes take.
select coalesce(sum(pg_table_size(c.oid)), 0)::bigint, coalesce(sum(pg_indexes_size(c.oid)), 0)::bigint
  from pg_class c join pg_namespace n on n.oid = c.relnamespace where n.nspname = 'tekil' and c.relkind = 'r'

-- name: payments_in_status
-- The payments with the status $1, oldest first: the id, the merchant, and the path of a checkout's page.
select p.operation_id::text, p.merchant_id, coalesce(substring(s.redirect_url from '^https?://[^/]+(/.*)'), '')
  from tekil.payment p left join tekil.staged_payment s on s.payment_id = p.operation_id
 where p.stage = $1 or p.stage is null and $1 = 'Completed' and p.status = $1
 order by p.created_at
