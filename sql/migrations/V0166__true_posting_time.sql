-- Keeps the true time of a posting that falls on an earlier day, and the source day of what operators book.
alter table tekil.ledger_transaction add column recorded_at timestamptz;
comment on column tekil.ledger_transaction.posted_at is 'An instant of its ledger day.';
comment on column tekil.ledger_transaction.recorded_at is 'When it was written. Null: at posted_at, or by a release that kept no other time.';

alter table tekil.case_booking add column source_date date;
comment on column tekil.case_booking.source_date is 'The day on which the provider moved the money.';
