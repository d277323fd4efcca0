-- needs: settlement/consequences/offset_refund_lines bookings/review_cases
-- A refund's line or its reversal may have opened a case before the other one came. Takes such lines out of the open
-- cases of these payments, and closes a case that has nothing else to report.
create or replace function tekil.close_offset_cases(payment_ids uuid[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    changed bigint[];
begin
    with voided as (
        update tekil.reconciliation_case_fact f set is_voided = true
          from tekil.reconciliation_case c, tekil.offset_refund_lines(c.operation_id, null) o
         where c.operation_id = any (payment_ids) and c.resolved_at is null
           and c.kind in ('unexpected_refund', 'refund_contradicted')
           and f.case_id = c.case_id and f.facts -> 'lineId' = to_jsonb(o.line_id) and not f.is_voided
        returning f.case_id)
    select array_agg(distinct v.case_id) into changed from voided v;
    if changed is null then
        return;
    end if;
    -- The event of a panel refund does not count once another event has canceled it.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.case_id = any (changed) and c.state = 'open' and not exists (
           select from tekil.reconciliation_case_fact f
            where f.case_id = c.case_id and not f.is_voided and not f.facts ? 'cancels'
              and not exists (select from tekil.reconciliation_case_fact o
                               where o.case_id = c.case_id and o.facts ->> 'cancels' = f.truth));
    perform tekil.review_cases(changed);
end
$$;
revoke all on function tekil.close_offset_cases from public;
grant execute on function tekil.close_offset_cases to tekil_engine;

-- Earlier releases judged each line alone.
select tekil.close_offset_cases(array(
    select c.operation_id from tekil.reconciliation_case c
     where c.state = 'open' and c.kind in ('unexpected_refund', 'refund_contradicted')));
