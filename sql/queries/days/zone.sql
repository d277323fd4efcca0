-- The time zone of the open days.
select c.time_zone from tekil.ledger_calendar c
