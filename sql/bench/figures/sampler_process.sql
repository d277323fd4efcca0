-- The PostgreSQL process that serves the metric sampler.
select a.pid from pg_stat_activity a where a.application_name = 'tekil metrics' and a.datname = current_database()
