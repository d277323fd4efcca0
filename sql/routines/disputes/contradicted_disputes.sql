-- needs: disputes/dispute_of
-- The disputes of a dispute_contradicted case that are still Won, each with the entry of record_dispute that confirms its report.
create or replace function tekil.contradicted_disputes(c tekil.reconciliation_case)
    returns table (amount_minor bigint, doubted_minor bigint, entry jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    select d.amount_minor, d.amount_minor - d.taken_minor, jsonb_build_object('dispute', jsonb_build_object('disputeId', d.dispute_id,
               'status', case when bool_and((f.facts ->> 'proof' = 'disputed') is true) then 'disputed' else 'dispute_lost' end))
      from tekil.reconciliation_case_fact f, tekil.dispute_of(c.operation_id, f.facts ->> 'providerReference') d
     where f.case_id = c.case_id and d.status = 'won' group by d.dispute_id, d.amount_minor, d.taken_minor order by min(f.at);
end
$$;
revoke all on function tekil.contradicted_disputes from public;
