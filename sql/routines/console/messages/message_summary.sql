-- needs: console/engine/engine_instance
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
