-- A backfill migration is recorded at once, and runs after the routines are in place.
insert into tekil.backfill (version) values ($1)
