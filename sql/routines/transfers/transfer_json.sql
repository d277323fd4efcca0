-- needs: payments/utc_text payments/amount_text
-- The JSON that a merchant gets for a transfer.
create or replace function tekil.transfer_json(t tekil.merchant_transfer) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    digits constant int := (select c.exponent from tekil.currency c where c.code = t.currency);
begin
    return '{"transferId":"' || t.transfer_id || '","reference":' || to_json(t.reference)::text || ',"status":"' || t.status
        || '","fromAccountId":' || t.from_account_id || ',"toAccountId":' || t.to_account_id
        || ',"amount":"' || tekil.amount_text(t.amount_minor, digits) || '","currency":"' || t.currency || '"'
        || coalesce(',"description":' || to_json(t.description)::text, '') || coalesce(',"metadata":' || t.metadata, '')
        || case t.status when 'Failed' then ',"declineCode":"insufficient_funds","retry":"new-key"' else '' end
        || ',"createdAt":"' || tekil.utc_text(t.created_at) || '"}';
end
$$;
revoke all on function tekil.transfer_json from public;
grant execute on function tekil.transfer_json to tekil_engine;
