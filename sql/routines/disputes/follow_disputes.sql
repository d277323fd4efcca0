-- needs: disputes/contradicted_disputes holds/release_hold disputes/record_disputes disputes/post_disputes disputes/review_chargeback_cases disputes/follow_chargebacks cost/review_refunds_due
-- Brings the dispute records, postings, refund limits and cases of these payments in line with the evidence. It posts only
-- differences, so it can run any number of times. It runs as the owner, so an engine cannot choose what is posted.
create or replace function tekil.follow_disputes(payment_ids uuid[], instance uuid, posted_by text default null) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    paid tekil.payment;
begin
    for paid in select * from tekil.payment p where p.operation_id = any (payment_ids) order by p.operation_id for no key update loop
        perform tekil.record_disputes(paid, true);
        -- The money that a case holds for a dispute pays for it.
        perform tekil.release_hold(c.case_id) from tekil.reconciliation_case c
          where c.operation_id = paid.operation_id and c.state = 'open' and c.kind in ('dispute_contradicted', 'chargeback');
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'dispute_contradicted' and c.subject = paid.operation_id and c.state = 'open'
           and not exists (select from tekil.contradicted_disputes(c));
        perform tekil.post_disputes(paid, coalesce(posted_by, 'engine ' || instance));
        perform tekil.follow_chargebacks(array[paid.operation_id]);
        perform tekil.review_chargeback_cases(paid, instance);
        perform tekil.review_refunds_due(paid.operation_id);
    end loop;
end
$$;
revoke all on function tekil.follow_disputes(uuid[], uuid, text) from public;
grant execute on function tekil.follow_disputes(uuid[], uuid, text) to tekil_engine;
