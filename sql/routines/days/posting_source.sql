-- The documents behind each ledger transaction. `reference` is a withdrawal's, a transfer's, a journal entry's voucher or a voided file.
create or replace view tekil.posting_source as
select t.transaction_id,
       coalesce(s.source_date, (select d.source_date from tekil.dispute_posting d where t.kind <> 'charge' and d.transaction_id = t.transaction_id))
           as source_date, p.invoice_id, s.reference as payout,
       (select m.name from tekil.merchant m where m.merchant_id = coalesce(s.merchant_id, p.merchant_id, w.merchant_id, r.merchant_id)) as merchant,
       (select v.name from tekil.provider v where v.provider_id = coalesce(s.provider_id, p.provider_id, w.provider_id)) as provider,
       coalesce(w.reference, r.reference, t.description) as reference
  from tekil.ledger_transaction t
  left join lateral (select * from tekil.settlement_posting x where t.kind <> 'charge' and x.transaction_id = t.transaction_id offset 0) s on true
  left join lateral (select * from tekil.payment x where x.operation_id = coalesce(t.operation_id, s.payment_id) offset 0) p on true
  left join lateral (select * from tekil.withdrawal x where t.operation_id is null and x.withdrawal_id = coalesce(s.withdrawal_id, (
                         select n.withdrawal_id from tekil.withdrawal_posting n where n.transaction_id = t.transaction_id)) offset 0) w on true
  left join lateral (select * from tekil.merchant_transfer x where t.kind = 'transfer' and x.transfer_id = t.transaction_id offset 0) r on true;
