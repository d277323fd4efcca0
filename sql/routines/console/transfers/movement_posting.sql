-- needs: console/version
-- The ledger transactions of transfers and withdrawals. A withdrawal's include its return and corrections.
create view console.movement_posting as
select p.transaction_id, 'withdrawal' as kind, w.withdrawal_id as movement_id, w.reference
  from tekil.withdrawal_posting p join tekil.withdrawal w on w.withdrawal_id = p.withdrawal_id
union all
select t.transfer_id, 'transfer', t.transfer_id, t.reference from tekil.merchant_transfer t where t.status = 'Completed';
grant select on console.movement_posting to tekil_support, tekil_auditor, tekil_admin;
