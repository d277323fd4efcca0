-- needs: settlement/void/plan_void settlement/withdrawals/failed_withdrawal settlement/withdrawals/withdrawal_line
-- The withdrawals whose return rests on a voided file alone, with what the return has posted.
create or replace function tekil.voided_returns(plan tekil.void_plan) returns table (w tekil.withdrawal, amount_minor bigint)
    language sql stable
    set search_path = pg_catalog
as $$
    select w, coalesce((select -e.amount_minor from tekil.withdrawal_posting p
                          join tekil.ledger_transaction t using (transaction_id)
                          join tekil.ledger_entry e on e.transaction_id = p.transaction_id and e.line = 1
                         where p.withdrawal_id = w.withdrawal_id and t.kind = 'withdrawal_return'
                           and t.posted_at >= w.returned_at order by t.posted_at desc limit 1), 0)
      from (select l.withdrawal_id from unnest((plan).lines) i (line_id) join tekil.withdrawal_line l using (line_id) where l.is_return
            union
            select x.withdrawal_id from tekil.failed_withdrawal x where x.file_id = (plan).file_id) listed
      join tekil.withdrawal w using (withdrawal_id)
     where w.is_returned_by_file
       and not exists (select from tekil.withdrawal_line o join tekil.settlement_file f using (file_id)
                        where o.withdrawal_id = w.withdrawal_id and o.is_return and o.amount_minor = w.amount_minor
                          and o.line_id <> all ((plan).lines) and f.consequences <> 'held')
       and not exists (select from tekil.failed_withdrawal x where x.withdrawal_id = w.withdrawal_id and x.file_id <> (plan).file_id)
     order by w.withdrawal_id
$$;
revoke all on function tekil.voided_returns from public;
