-- The settlement lines that name a withdrawal, with unsigned amounts. Stripe lists a withdrawal as a payout, and its return as a
-- payout's reversal.
create or replace view tekil.withdrawal_line as
select l.line_id, l.file_id, l.withdrawal_id, l.provider_ref, abs(l.amount_minor) as amount_minor, l.currency,
       l.amount_minor > 0 or l.provider_type is not distinct from 'payout_reversal' as is_return
  from tekil.settlement_line l where l.withdrawal_id is not null;
grant select on tekil.withdrawal_line to tekil_engine;
