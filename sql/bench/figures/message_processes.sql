-- The PostgreSQL processes of the relay, the worker and the webhook sender. The last two share theirs with other jobs.
select a.pid from pg_stat_activity a where a.application_name in ('tekil relay', 'tekil background')
