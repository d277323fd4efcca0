-- needs: withdrawals/withdrawn_minor
-- Each withdrawal agrees with its record, its reservation, its entries and its approval. A row names a problem.
create or replace function tekil.verify_withdrawals() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'withdrawal ' || w.withdrawal_id, 'is ' || w.status || ', ' || f.problem
      from tekil.withdrawal w
      left join tekil.idempotency_record r on r.operation_id = w.withdrawal_id
      left join tekil.stored_reservation b on b.operation_id = w.withdrawal_id
      left join tekil.action_request q on q.request_id = w.withdrawal_id
     cross join lateral (values
        ('its record ' || coalesce(r.status, 'missing'), case when r.status is null then w.completed_at is null else r.status <> w.status end),
        ('its reservation ' || coalesce(b.status, 'missing'),
         (b.account_id, b.amount_minor) <> (w.account_id, w.amount_minor)
         or coalesce(b.status, case w.decline_code when 'insufficient_funds' then 'Released' end) is distinct from
            case w.status when 'Completed' then 'Finalized' when 'Failed' then 'Released' else 'Active' end),
        ('and its entries do not agree',
         array(select e.amount_minor from tekil.ledger_entry e where e.transaction_id = w.withdrawal_id and e.account_id = w.account_id)
         <> case w.status when 'Completed' then array[-w.amount_minor] else '{}' end),
        ('and its return is not posted exactly once',
         not exists (select from tekil.withdrawal_posting p join tekil.ledger_transaction t using (transaction_id)
                      where p.withdrawal_id = w.withdrawal_id and t.kind = 'adjustment')
         and tekil.withdrawn_minor(w.withdrawal_id) <> case when w.status = 'Completed' and w.returned_at is null then w.amount_minor else 0 end),
        ('its request ' || coalesce(q.state, 'missing'),
         case w.approval when 'pending' then (q.state in ('pending', 'approved')) is not true
                         when 'approved' then (q.state in ('executing', 'unknown', 'executed', 'failed')) is not true end),
        ('and was sent without approval',
         w.sendable_at is null and exists (select from tekil.stored_attempt a where a.operation_id = w.withdrawal_id and a.start_event is not null))
           ) f (problem, holds)
     where f.holds
$$;
revoke all on function tekil.verify_withdrawals from public;
grant execute on function tekil.verify_withdrawals to tekil_engine;
