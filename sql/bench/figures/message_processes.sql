-- The PostgreSQL processes of the relay, the worker and the webhook sender.
select a.pid from pg_stat_activity a where a.application_name in ('tekil relay', 'tekil worker', 'tekil webhooks')
