-- needs: operations/outcome_codes withdrawals/withdrawal_change
-- The withdrawals' row update in tekil.end_operations. One that is returned while it is open fails.
create or replace function tekil.end_withdrawals(decided tekil.finish_row[], posted_by text, instance uuid, moment timestamptz)
    returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with changed as (
        update tekil.withdrawal w
           set status = d.becomes, approval = case when w.approval = 'pending' and d.becomes <> 'Processing' then 'stale' else w.approval end,
               decline_code = c.decline_code, failure_code = case when c.failure_code is null or w.sendable_at is not null then c.failure_code
                   when w.approval = 'rejected' then 'rejected' when w.approval = 'expired' then 'approval_expired' else 'not_approved' end,
               unknown_reason = coalesce(c.unknown_reason, w.unknown_reason), provider_reference = coalesce(d.reference, w.provider_reference),
               returned_at = case d.outcome when 'returned' then moment end, return_code = case d.outcome when 'returned' then d.code end,
               version = w.version + (d.becomes <> w.status)::int, message_sequence = w.message_sequence + (d.becomes <> d.was)::int,
               completed_at = case when c.is_final then moment end
          from unnest(decided) d, tekil.outcome_codes(d, posted_by, instance) c
         where w.withdrawal_id = d.operation_id and d.kind = 'withdrawal'
        returning tekil.withdrawal_change(w, d.was, w.status, c.facts) as change)
    select (c.change).* from changed c where (c.change).becomes <> (c.change).was;
end
$$;
revoke all on function tekil.end_withdrawals from public;
grant execute on function tekil.end_withdrawals to tekil_engine;
