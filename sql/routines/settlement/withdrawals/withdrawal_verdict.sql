-- needs: reports/judge_line withdrawals/reported_withdrawal
-- What follows from a withdrawal's line: withdrawn (it completes) | returned | settled | wait, or a kind of case.
-- A row beside an unread column may be a failed attempt, so it moves no money. Neither does one whose sign contradicts its kind.
create or replace function tekil.withdrawal_verdict(l tekil.settlement_line) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select case
        when w.withdrawal_id is null then 'unexpected_withdrawal'
        when (x.amount_minor, x.currency) <> (w.amount_minor, w.currency) then 'withdrawal_mismatch'
        when l.kind = case when x.is_return then 'withdrawal' else 'withdrawal_return' end then 'withdrawal_contradicted'
        when w.status = 'Processing' and w.sendable_at is not null then 'wait'
        -- Stripe lists a payout when it is created, days before it is paid.
        when w.completed_at is null and l.kind = 'payout' and not x.is_return
             and exists (select from tekil.provider_report p where p.operation_id = w.withdrawal_id and p.code = 'pending') then 'wait'
        when w.completed_at is null then case when l.unread_column is not null then 'wait' when x.is_return then 'returned' else 'withdrawn' end
        when not x.is_return then case when r.payments > 1 then 'withdrawal_contradicted'
                                       else coalesce((tekil.judge_report(w.withdrawal_id, 'captured')).case_kind, 'settled') end
        when w.returned_at is null and l.unread_column is null and r.payments <= 1 then 'returned'
        when w.returned_at is null or r.returns > 1 then 'withdrawal_contradicted'
        else 'settled' end
      from (select) one
      left join tekil.withdrawal w on w.withdrawal_id = l.withdrawal_id
      left join tekil.withdrawal_line x on x.line_id = l.line_id
     cross join lateral tekil.reported_withdrawal(w, null, l.file_id) r);
end
$$;
revoke all on function tekil.withdrawal_verdict from public;
grant execute on function tekil.withdrawal_verdict to tekil_engine;
