-- Releases the session locks of an import.
select pg_advisory_unlock_all()
