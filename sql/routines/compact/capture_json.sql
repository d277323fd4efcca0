-- needs: payments/amount_text
-- A generic provider's usual response to a captured charge. A response that equals it is not stored, so this text is a storage
-- format and must never change. One expression, so that statements inline it.
create or replace function tekil.capture_json(operation_id uuid, reference text, amount_minor bigint, currency text, exponent int)
    returns text
    language sql stable parallel safe
    return '{"providerReference":' || to_json(reference)::text || ',"operationId":"' || operation_id::text
        || '","status":"captured","amount":"' || tekil.amount_text(amount_minor, exponent) || '","currency":"' || currency
        || '","declineCode":null}';
revoke all on function tekil.capture_json from public;
grant execute on function tekil.capture_json to tekil_engine;
