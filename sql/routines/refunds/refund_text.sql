-- needs: payments/utc_text payments/amount_text
-- The JSON that a merchant gets for a refund, given its currency's exponent. Statements over a batch inline it.
create or replace function tekil.refund_text(r tekil.refund, digits int) returns text
    language sql stable
return '{"refundId":"' || r.refund_id::text || '","operationId":"' || r.operation_id::text || '","status":"' || r.status
    || '","amount":"' || tekil.amount_text(r.amount_minor, digits) || '","currency":"' || r.currency
    || '","providerReference":' || coalesce(to_json(r.provider_reference)::text, 'null')
    || case when r.reason is not null then ',"reason":' || to_json(r.reason)::text else '' end
    || case when r.decline_code is not null then ',"declineCode":' || to_json(r.decline_code)::text else '' end
    || case when r.failure_code is not null then ',"failureCode":' || to_json(r.failure_code)::text else '' end
    || case when r.status = 'Failed' then ',"retry":"new-key"' else '' end
    || coalesce(',"reversedAt":"' || tekil.utc_text(r.reversed_at) || '"', '')
    || coalesce(',"metadata":' || r.metadata, '')
    || ',"createdAt":"' || tekil.utc_text(r.created_at)
    || '","completedAt":' || coalesce('"' || tekil.utc_text(r.completed_at) || '"', 'null') || '}';
revoke all on function tekil.refund_text from public;
grant execute on function tekil.refund_text to tekil_engine;
