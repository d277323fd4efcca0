-- needs: payments/utc_text payments/amount_text
-- The JSON that a merchant gets for a dispute, in responses and messages.
create or replace function tekil.dispute_json(d tekil.dispute) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select '{"disputeId":"' || d.dispute_id || '","operationId":"' || d.operation_id
        || '","invoiceId":' || (select to_json(p.invoice_id)::text from tekil.payment p where p.operation_id = d.operation_id)
        || ',"status":"' || initcap(d.status) || '","isInquiry":' || d.is_inquiry
        || ',"amount":"' || tekil.amount_text(d.amount_minor, c.exponent)
        || '","withdrawnAmount":"' || tekil.amount_text(d.taken_minor, c.exponent) || '","currency":"' || d.currency
        || '","reason":' || coalesce(to_json(d.reason)::text, 'null')
        || ',"disputeReference":' || coalesce(to_json(d.reference)::text, 'null')
        || ',"evidenceDueAt":' || coalesce('"' || tekil.utc_text(d.evidence_due_at) || '"', 'null')
        || ',"disputeUrl":' || coalesce(to_json(d.url)::text, 'null')
        || ',"createdAt":"' || tekil.utc_text(d.opened_at)
        || '","closedAt":' || coalesce('"' || tekil.utc_text(d.closed_at) || '"', 'null') || '}'
      from tekil.currency c where c.code = d.currency
$$;
revoke all on function tekil.dispute_json(tekil.dispute) from public;
grant execute on function tekil.dispute_json(tekil.dispute) to tekil_engine;
