-- needs: evidence/similar_lines evidence/provider_evidence
-- The evidence beyond tekil.provider_evidence that supports an outcome: similar lines, voids, a complete file that lacks the
-- operation, and open cases about what the provider reported later. `key` identifies an item for as long as it holds.
create or replace function tekil.indirect_evidence(subject tekil.outcome_subject) returns setof jsonb
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    has_similar boolean;
    absent jsonb;
begin
    return query select * from tekil.similar_lines(subject);
    has_similar := found;
    return query
    select jsonb_build_object('source', 'void_line', 'supports', 'not_happened', 'key', 'line ' || l.line_id, 'file', f.name,
               'physicalLine', l.physical_line, 'page', 'reconciliation', 'recordId', 'file/' || f.file_id)
      from tekil.settlement_line l join tekil.settlement_file f on f.file_id = l.file_id
     where subject.object = 'payment' and l.payment_id = subject.id and l.kind = 'void' and l.refund_id is null
     order by l.line_id limit 3;
    select jsonb_build_object('source', 'absent_from_file', 'supports', 'not_happened', 'key', 'absent', 'file', f.name,
               'page', 'reconciliation', 'recordId', 'file/' || f.file_id)
      into absent from tekil.settlement_consequence c join tekil.settlement_file f on f.file_id = c.file_id
     where coalesce(c.refund_id, c.payment_id) = subject.id and c.line_id is null and c.state <> 'done' and not has_similar
       and subject.sent_at >= f.covers_from and subject.sent_at < f.covers_to;
    if found then
        return query select absent where tekil.provider_evidence(subject.open_id) is null;
    end if;
    return query
    select jsonb_build_object('source', 'case', 'key', 'case ' || c.case_id, 'caseKind', c.kind, 'page', 'reconciliation',
               'supports', case when c.kind in ('late_decline', 'missing_charge') then 'not_happened' else 'happened' end,
               'recordId', 'case/' || c.case_id)
      from tekil.reconciliation_case c
     where c.operation_id = subject.id and c.state = 'open'
       and c.kind in ('late_capture', 'late_authorization', 'duplicate_charge', 'late_decline', 'missing_charge')
     order by c.case_id limit 5;
end
$$;
revoke all on function tekil.indirect_evidence from public;
