-- The ledger's day at an instant.
create or replace function tekil.business_day(instant timestamptz) returns date
    language sql stable
    set search_path = pg_catalog
as $$
    select (instant at time zone c.time_zone)::date from tekil.ledger_calendar c where c.only_row
$$;
revoke all on function tekil.business_day from public;
