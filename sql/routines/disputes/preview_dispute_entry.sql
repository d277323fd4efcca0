-- needs: holds/held_entries disputes/entered_dispute disputes/reported_disputes disputes/posts_disputes actions/effect_json debts/debt_warning disputes/dispute_entries
-- The effect of record_dispute: the difference that the entry makes to the payment's disputes.
create or replace function tekil.preview_dispute_entry(object_id text, amount_minor bigint, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    look tekil.action_look;
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = tekil.uuid_of(object_id));
    report constant tekil.dispute_report := tekil.entered_dispute(paid, amount_minor, evidence);
    disputes tekil.dispute[];
    is_posted boolean;
    entries tekil.effect_preview[];
begin
    look.object_id := paid.operation_id::text;
    look.operation_id := paid.operation_id;
    look.object_version := (select count(*) from tekil.dispute_report r where r.operation_id = paid.operation_id);
    look.amount_minor := report.amount_minor;
    look.currency := report.currency;
    look.facts := jsonb_build_object('status', paid.status, 'remainsMinor', coalesce(paid.captured_minor, paid.amount_minor));
    look.code := case when paid.operation_id is null then 'no_such_object'
                      when paid.status <> 'Completed' and (paid.status = 'Failed' and evidence -> 'dispute' ? 'disputeId') is not true
          or (select v.kind from tekil.provider v where v.provider_id = paid.provider_id) = 'internal'
                           then 'object_state'
                      when report.status is null then 'evidence_invalid'
                      when report.amount_minor <= 0 or abs(report.fee_minor) > greatest(report.amount_minor, 1000000) then 'amount_invalid'
                      when amount_minor > coalesce(paid.captured_minor, paid.amount_minor) and not evidence -> 'dispute' ? 'disputeId' then 'exceeds' end;
    if look.code is not null then
        return look;
    end if;
    disputes := array(select d from tekil.reported_disputes(paid, report) d);
    is_posted := tekil.posts_disputes(paid, disputes);
    entries := tekil.dispute_entries(paid, report, '{}');
    look.effect := tekil.effect_json(entries) || jsonb_build_object('dispute', jsonb_strip_nulls(jsonb_build_object(
        'status', report.status, 'reference', report.reference, 'reason', report.reason, 'isAnswered', report.is_answered,
        'evidenceDueAt', tekil.utc_text(report.evidence_due_at), 'feeMinor', report.fee_minor,
        'isNew', cardinality(disputes) > (select count(*) from tekil.reported_disputes(paid)))));
    look.warnings := tekil.debt_warning(entries || tekil.held_entries((
        select c.case_id from tekil.reconciliation_case c where c.kind = 'dispute_contradicted' and c.subject = paid.operation_id and c.state = 'open')))
        || case when is_posted then '[]' else '["booked_separately"]' end::jsonb;
    return look;
end
$$;
revoke all on function tekil.preview_dispute_entry(text, bigint, jsonb) from public;
