-- needs: payments/utc_text payments/amount_text
-- The JSON that a merchant gets for a withdrawal, in responses and in messages.
create or replace function tekil.withdrawal_json(w tekil.withdrawal) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    digits constant int := (select c.exponent from tekil.currency c where c.code = w.currency);
    provider constant text := (select to_json(v.name)::text from tekil.provider v where v.provider_id = w.provider_id);
begin
    return '{"withdrawalId":"' || w.withdrawal_id || '","reference":' || to_json(w.reference)::text
        || ',"status":"' || case when w.status = 'Completed' and w.returned_at is not null then 'Returned' else w.status end || '"'
        || case w.approval when 'pending' then ',"awaitingApproval":true' else '' end
        || ',"accountId":' || coalesce(w.account_id::text, 'null')
        || ',"amount":"' || tekil.amount_text(w.amount_minor, digits) || '","currency":"' || w.currency
        || '","provider":' || provider
        || coalesce(',"destination":{"token":' || to_json(w.destination)::text || '}', '')
        || ',"providerReference":' || coalesce(to_json(w.provider_reference)::text, 'null')
        || coalesce(',"description":' || to_json(w.description)::text, '') || coalesce(',"metadata":' || w.metadata, '')
        || coalesce(',"declineCode":' || to_json(w.decline_code)::text, '')
        || coalesce(',"failureCode":' || to_json(w.failure_code)::text, '')
        || case w.status when 'Failed' then ',"retry":"new-key"' else '' end
        || coalesce(',"returnedAt":"' || tekil.utc_text(w.returned_at) || '"', '')
        || coalesce(',"returnCode":' || to_json(w.return_code)::text, '')
        || ',"createdAt":"' || tekil.utc_text(w.created_at)
        || '","completedAt":' || coalesce('"' || tekil.utc_text(w.completed_at) || '"', 'null') || '}';
end
$$;
revoke all on function tekil.withdrawal_json from public;
grant execute on function tekil.withdrawal_json to tekil_engine;
