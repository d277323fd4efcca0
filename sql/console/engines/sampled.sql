-- Whether an engine is sampling the database, so that an empty list of lock waits means that there are none.
select m.value is not null from console.metrics() m where m.metric = 'db_lock_wait'
