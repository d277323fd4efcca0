-- The withdrawals that applied files list as failed payouts by their status alone.
create or replace view tekil.failed_withdrawal as
select x.file_id, w.withdrawal_id
  from tekil.payout_failure x
  join tekil.settlement_file f on f.file_id = x.file_id and f.consequences <> 'held'
  join tekil.withdrawal w on w.provider_reference = x.reference and w.provider_id = x.provider_id
 where x.line_id is null and (w.amount_minor, w.currency) = (x.amount_minor, x.currency);
