-- needs: settlement/withdrawals/failed_withdrawal withdrawals/apply_file_outcome
-- Returns the withdrawals that a file lists as failed payouts.
create or replace function tekil.return_failed_payouts(file tekil.settlement_file) returns void
    language sql
    set search_path = pg_catalog
as $$
    select tekil.apply_file_outcome(x.withdrawal_id, true, null, x.file_id, null)
      from tekil.failed_withdrawal x where x.file_id = file.file_id order by x.withdrawal_id
$$;
revoke all on function tekil.return_failed_payouts from public;
