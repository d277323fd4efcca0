-- needs: payments/utc_text payments/amount_text
-- The JSON that a merchant gets for a refund: one text for the first answer, its replay, later queries and messages.
create or replace function tekil.refund_json(r tekil.refund) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select '{"refundId":"' || r.refund_id || '","operationId":"' || r.operation_id || '","status":"' || r.status
                || '","amount":"' || tekil.amount_text(r.amount_minor, c.exponent) || '","currency":"' || r.currency
                || '","providerReference":' || coalesce(to_json(r.provider_reference)::text, 'null')
                || case when r.reason is not null then ',"reason":' || to_json(r.reason)::text else '' end
                || case when r.decline_code is not null then ',"declineCode":' || to_json(r.decline_code)::text else '' end
                || case when r.failure_code is not null then ',"failureCode":' || to_json(r.failure_code)::text else '' end
                || case when r.status = 'Failed' then ',"retry":"new-key"' else '' end
                || coalesce(',"reversedAt":"' || tekil.utc_text(r.reversed_at) || '"', '')
                || coalesce(',"metadata":' || r.metadata, '')
                || ',"createdAt":"' || tekil.utc_text(r.created_at)
                || '","completedAt":' || coalesce('"' || tekil.utc_text(r.completed_at) || '"', 'null') || '}'
              from tekil.currency c where c.code = r.currency);
end
$$;
revoke all on function tekil.refund_json(tekil.refund) from public;
grant execute on function tekil.refund_json(tekil.refund) to tekil_engine;
