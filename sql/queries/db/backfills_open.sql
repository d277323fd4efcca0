-- The unfinished backfills, and a transaction id that is newer than every open transaction's.
select version, pg_current_xact_id()::text from tekil.backfill where finished_at is null order by version
