-- The day $1 days before today, in the ledger's time zone.
select to_char((now() at time zone c.time_zone)::date - $1::int, 'YYYY-MM-DD') from tekil.ledger_calendar c
