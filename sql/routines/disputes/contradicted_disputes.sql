-- needs: disputes/dispute_of
-- The disputes of a dispute_contradicted case that are still Won, each with the entry of record_dispute that confirms its report.
create or replace function tekil.contradicted_disputes(c tekil.reconciliation_case)
    returns table (amount_minor bigint, doubted_minor bigint, entry jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    select least(max(a.minor), d.amount_minor), least(max(a.minor), d.amount_minor - d.taken_minor),
           jsonb_build_object('dispute', jsonb_build_object('disputeId', d.dispute_id,
               'status', case when bool_and((f.facts ->> 'proof' = 'disputed') is true) then 'disputed' else 'dispute_lost' end))
      from tekil.reconciliation_case_fact f, tekil.dispute_of(c.operation_id, f.facts ->> 'providerReference') d,
           abs((f.facts ->> 'amountMinor')::bigint) a (minor)
     where f.case_id = c.case_id and d.status = 'won'
       -- A later file that lists a further chargeback, and its reversal too, has settled the question.
       and (select count(*) <= greatest(1, count(*) filter (where s.imported_at < f.at), (
                       select max(jsonb_array_length(r.movements) + 1) / 2 from tekil.dispute_report r where r.operation_id = c.operation_id))
              from tekil.settlement_line l join tekil.settlement_file s using (file_id) where l.line_id = any (d.line_ids) and l.amount_minor < 0)
     group by d.dispute_id, d.amount_minor, d.taken_minor order by min(f.at);
end
$$;
revoke all on function tekil.contradicted_disputes from public;
