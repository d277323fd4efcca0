-- needs: disputes/with_rounds disputes/read_dispute_report people/uuid_of people/text_problem
-- An operator's entry as a report. The evidence's member `dispute` is a dispute object of the Tekil protocol without its amount;
-- with `disputeId` it continues that record. The status is null if the entry is not valid.
create or replace function tekil.entered_dispute(paid tekil.payment, amount_minor bigint, evidence jsonb) returns tekil.dispute_report
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    entry constant jsonb := case jsonb_typeof(evidence -> 'dispute') when 'object' then evidence -> 'dispute' else '{}' end;
    known tekil.dispute;
    report tekil.dispute_report := tekil.read_dispute_report(paid, entry);
begin
    select * into known from tekil.dispute d
     where d.dispute_id = tekil.uuid_of(entry ->> 'disputeId') and d.operation_id = paid.operation_id and d.status <> 'voided';
    report.source := 'operator';
    report.reference := coalesce(known.reference, report.reference);
    report.line_id := known.line_ids[1];
    report.amount_minor := coalesce(amount_minor, known.amount_minor, paid.captured_minor, paid.amount_minor);
    report.currency := coalesce(known.currency, paid.currency);
    if known.is_inquiry then -- answering or closing it takes no money
        report.status := case report.status when 'open' then 'inquiry' when 'won' then 'inquiry_closed' else report.status end;
    end if;
    if entry - '{status,disputeId,disputeReference,reason,evidenceDueAt,fee,isAnswered}'::text[] <> '{}'
       or entry ? 'disputeId' and known.dispute_id is null or known.dispute_id is null and report.reference is null
       or entry ->> 'evidenceDueAt' is not null and report.evidence_due_at is null
       or coalesce(tekil.text_problem(entry ->> 'reason', 200, false), tekil.text_problem(entry ->> 'disputeReference', 200, false)) is not null then
        report.status := null;
    end if;
    return tekil.with_rounds(paid, report, case when known.dispute_id is not null then known else (
        select d from tekil.dispute d where d.operation_id = paid.operation_id and d.reference = report.reference and d.status <> 'voided' limit 1) end);
end
$$;
revoke all on function tekil.entered_dispute(tekil.payment, bigint, jsonb) from public;
