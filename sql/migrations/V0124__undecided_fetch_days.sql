-- A fetch returns to the days that had an undecided payment.
alter table tekil.settlement_fetch add column undecided_days date[] not null default '{}';
comment on column tekil.settlement_fetch.undecided_days is 'Days with a payment that was pending, in fraud review or on hold. Each pass reads them again.';
grant update (undecided_days) on tekil.settlement_fetch to tekil_engine;
