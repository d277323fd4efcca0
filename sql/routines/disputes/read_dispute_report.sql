-- needs: disputes/signed_minor
-- A dispute object of the Tekil protocol as a report about this payment. Its status is null if the object has no dispute status,
-- or an amount that cannot be read. An unreadable deadline or link is left out, because the money must not wait for it.
create or replace function tekil.read_dispute_report(paid tekil.payment, body jsonb) returns tekil.dispute_report
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    report tekil.dispute_report;
begin
    report.operation_id := paid.operation_id;
    report.provider_id := paid.provider_id;
    report.reference := nullif(left(body ->> 'disputeReference', 200), '');
    report.charge_reference := left(body ->> 'providerReference', 200);
    report.is_answered := body -> 'isAnswered' = 'true' is true;
    report.currency := (select c.code from tekil.currency c where c.code = coalesce(body ->> 'currency', paid.currency));
    report.amount_minor := tekil.signed_minor(body ->> 'amount', report.currency);
    report.fee_minor := tekil.signed_minor(body ->> 'fee', report.currency);
    report.reason := nullif(left(body ->> 'reason', 200), '');
    report.url := case when body ->> 'disputeUrl' ~ '^https://[!-~]+$' and length(body ->> 'disputeUrl') <= 500 then body ->> 'disputeUrl' end;
    report.reported_at := statement_timestamp();
    if jsonb_typeof(body -> 'movements') = 'array' then
        select coalesce(jsonb_agg(jsonb_build_object('id', left(m ->> 'id', 200), 'currency', m ->> 'currency',
                   'amountMinor', tekil.signed_minor(m ->> 'amount', m ->> 'currency'),
                   'feeMinor', tekil.signed_minor(coalesce(m ->> 'fee', '0'), m ->> 'currency'))), '[]')
          into report.movements from jsonb_array_elements(body -> 'movements') m;
    end if;
    if report.currency is not null and (body ->> 'fee' is null or report.fee_minor is not null)
       and coalesce(report.amount_minor > 0, body ->> 'amount' is null and report.currency = paid.currency)
       and jsonb_path_exists(coalesce(report.movements, '[]'), '$[*].* ? (@ == null)') is not true then
        report.status := '{"disputed": "open", "dispute_won": "won", "dispute_lost": "lost", "dispute_inquiry": "inquiry",
                           "dispute_inquiry_closed": "inquiry_closed"}'::jsonb ->> (body ->> 'status');
    end if;
    if body ->> 'evidenceDueAt' ~ '^2[0-9]{3}-[0-9]{2}-[0-9]{2}T[0-9:.]{5,18}(Z|[+-][0-9]{2}:[0-9]{2})$' then
        report.evidence_due_at := (body ->> 'evidenceDueAt')::timestamptz;
    end if;
    return report;
exception when datetime_field_overflow or invalid_datetime_format or invalid_time_zone_displacement_value then
    return report;
end
$$;
revoke all on function tekil.read_dispute_report(tekil.payment, jsonb) from public;
