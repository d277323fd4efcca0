-- Adds and drops day partitions. See tekil.rotate_key_days.
select added, dropped, blocked from tekil.rotate_key_days()
