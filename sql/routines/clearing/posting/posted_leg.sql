-- needs: clearing/posting/settlement_leg
-- The settlement postings that no void has reversed.
create or replace view tekil.posted_leg as
select tekil.leg(p.part, p.debit, p.credit, p.amount_minor, p.currency, p.source_date, p.merchant_id, p.payment_id, p.line_id, p.payout_id,
                 p.withdrawal_id, p.file_id, p.reference, p.foreign_from) as leg, p.*
  from tekil.settlement_posting p where not exists (select from tekil.voided_posting v where v.transaction_id = p.transaction_id);
