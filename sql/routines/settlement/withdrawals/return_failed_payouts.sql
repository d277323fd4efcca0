-- needs: withdrawals/return_withdrawal
-- Returns the Completed withdrawals that a file, which has taken effect, lists as failed payouts by their status alone.
create or replace function tekil.return_failed_payouts(file tekil.settlement_file) returns void
    language sql
    set search_path = pg_catalog
as $$
    select tekil.return_withdrawal(w.withdrawal_id, null, 'settlement file ' || file.file_id, null)
      from tekil.payout_failure x
      join tekil.withdrawal w on w.provider_reference = x.reference and w.provider_id = x.provider_id
     where x.file_id = file.file_id and x.line_id is null and file.consequences <> 'held' and w.status = 'Completed'
       and w.returned_at is null and (w.amount_minor, w.currency) = (x.amount_minor, x.currency)
     order by w.withdrawal_id
$$;
revoke all on function tekil.return_failed_payouts from public;
