-- Routines change, to do less fixed work for each batch.
comment on column tekil.ledger_calendar.posts_from is 'A posting with an earlier time is dated at this instant. See tekil.write_postings.';
