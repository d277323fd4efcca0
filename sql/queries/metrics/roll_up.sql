-- Rolls up and purges samples when that is due.
select tekil.roll_up_metrics($1::timestamptz)
