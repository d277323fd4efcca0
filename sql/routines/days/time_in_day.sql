-- needs: days/day_start
-- The time of a posting for this day: in the day's last minute, after its payments, or now if it has not ended. The first open day
-- replaces a closed one. Batches get different instants, because the close and the ledger check divide their work by time.
create or replace function tekil.time_in_day(of_day date) returns timestamptz
    language sql
    set search_path = pg_catalog
as $$
    select least(clock_timestamp(),
                 tekil.day_start(greatest(of_day, (c.posts_from at time zone c.time_zone)::date) + 1, c.time_zone) - interval '1 minute'
                     + interval '1 second' * (extract(epoch from clock_timestamp()) % 3600 / 61))
      from tekil.ledger_calendar c where c.only_row
$$;
revoke all on function tekil.time_in_day from public;
