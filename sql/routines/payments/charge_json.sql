-- needs: payments/amount_text
-- The request that the generic adapter sends for an account payment. An attempt whose body equals it stores none, so this
-- text is a storage format and must never change. One expression, so that statements inline it.
create or replace function tekil.charge_json(operation_id uuid, invoice_id text, amount_minor bigint, currency text, exponent int)
    returns text
    language sql stable parallel safe
    return '{"operationId":"' || operation_id::text || '","merchantReference":' || to_json(invoice_id)::text
        || ',"amount":"' || tekil.amount_text(amount_minor, exponent) || '","currency":"' || currency || '"}';
revoke all on function tekil.charge_json(uuid, text, bigint, text, int) from public;
grant execute on function tekil.charge_json(uuid, text, bigint, text, int) to tekil_engine;
