-- A request as tekil.claim_keys stores it.
do $$
begin
    if to_regtype('tekil.claim_row') is null then
        create type tekil.claim_row as (merchant_id bigint, idempotency_key text, operation_id uuid, kind text, payment_id uuid,
            hash_version smallint, request_hash bytea, account_id bigint, provider_id bigint, customer_id text, payment_type text,
            invoice_id text, invoice_is_number boolean, amount_minor bigint, currency text, description text, payment_method text,
            buyer text, credit_account_id bigint, checkout text, destination text, metadata text);
    end if;
end
$$;
