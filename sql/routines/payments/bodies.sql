-- The JSON of a payment. Replays and messages are derived with these functions, so their output for an existing payment
-- must never change.

-- tekil.payment_body for those who have the currency's exponent at hand. One expression without a sub-select or a
-- setting of its own, so that a statement over a batch takes it in: called a row, it would cost more than the row.
-- Replays and messages are rebuilt with it, so its output for an existing payment must never change.
create or replace function tekil.payment_json(operation_id uuid, status text, invoice_id text, invoice_is_number boolean,
    amount_minor bigint, currency text, exponent int, provider_reference text, decline_code text, failure_code text,
    created_at timestamptz, completed_at timestamptz, metadata text) returns text
    language sql stable parallel safe
    return '{"operationId":"' || operation_id::text || '","status":"' || status
        || '","invoiceId":' || case when invoice_is_number then invoice_id else to_json(invoice_id)::text end
        || ',"amount":"' || tekil.amount_text(amount_minor, exponent)
        || '","currency":"' || currency
        || '","providerReference":' || coalesce(to_json(provider_reference)::text, 'null')
        || case when decline_code is not null then ',"declineCode":' || to_json(decline_code)::text else '' end
        || case when failure_code is not null then ',"failureCode":' || to_json(failure_code)::text else '' end
        || case when status = 'Failed' then ',"retry":"new-key"' else '' end
        || coalesce(',"metadata":' || metadata, '')
        || ',"createdAt":"' || tekil.utc_text(created_at)
        || '","completedAt":' || coalesce('"' || tekil.utc_text(completed_at) || '"', 'null') || '}';
grant execute on function tekil.payment_json to tekil_engine;

-- The JSON that a merchant gets for a payment: one text for the first answer, its replay and later queries.
create or replace function tekil.payment_body(operation_id uuid, status text, invoice_id text, invoice_is_number boolean,
    amount_minor bigint, currency text, provider_reference text, decline_code text, failure_code text,
    created_at timestamptz, completed_at timestamptz, metadata text) returns text
    language plpgsql stable parallel safe
    set search_path = pg_catalog
as $$
begin
    return (select tekil.payment_json(operation_id, status, invoice_id, invoice_is_number, amount_minor, currency,
                (select c.exponent from tekil.currency c where c.code = currency), provider_reference, decline_code,
                failure_code, created_at, completed_at, metadata));
end
$$;
grant execute on function tekil.payment_body to tekil_engine;

-- The bodies that are derived from a payment instead of being stored. The columns behind them never change after its end,
-- except that erasure removes the metadata, the customer id and the description.
create or replace view tekil.payment_text as
select p.operation_id,
       tekil.payment_json(p.operation_id, 'Processing', p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency, c.exponent,
           null, null, null, p.created_at, null, p.metadata) as requested,
       case when p.stage is not null then (select body from tekil.staged_text(p.operation_id, true))
            else tekil.payment_json(p.operation_id, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency, c.exponent,
                     p.provider_reference, p.decline_code, p.failure_code, p.created_at, p.completed_at, p.metadata) end as response,
       case when p.order_number is null
            then tekil.charge_json(p.operation_id, p.invoice_id, p.amount_minor, p.currency, c.exponent)
            else tekil.charge_json_v2(p.operation_id, p.order_number, m.name, p.invoice_id, p.amount_minor, p.currency,
                     c.exponent, p.account_id, p.customer_id, p.payment_type, p.description, p.metadata) end as charge,
       p.stage is not null as is_staged
  from tekil.payment p join tekil.currency c on c.code = p.currency
  left join tekil.merchant m on m.merchant_id = p.merchant_id; -- only queries that read the request pay for this join
grant select on tekil.payment_text to tekil_engine;

-- The JSON of a plain charge as it stands, for a response or a message that is stored.
create or replace function tekil.charge_body(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select tekil.with_charged(t.response, p.captured_minor, p.currency)
              from tekil.payment_text t join tekil.payment p using (operation_id) where p.operation_id = id);
end
$$;
grant execute on function tekil.charge_body to tekil_engine;

-- A payment's JSON, and what was charged of it where that is less than its amount.
create or replace function tekil.with_charged(body text, captured_minor bigint, currency text) returns text
    language plpgsql stable parallel safe
    set search_path = pg_catalog
as $$
begin
    return (select case when captured_minor is null then body
                        else left(body, -1) || ',"chargedAmount":"'
                                 || tekil.amount_text(captured_minor, (select c.exponent from tekil.currency c where c.code = with_charged.currency)) || '"}' end);
end
$$;
grant execute on function tekil.with_charged(text, bigint, text) to tekil_engine;

-- The request that the generic adapter sends for an account payment. An attempt whose body equals it stores none, so this
-- text is a storage format and must never change. One expression, so that statements inline it.
create or replace function tekil.charge_json(operation_id uuid, invoice_id text, amount_minor bigint, currency text, exponent int)
    returns text
    language sql stable parallel safe
    return '{"operationId":"' || operation_id::text || '","merchantReference":' || to_json(invoice_id)::text
        || ',"amount":"' || tekil.amount_text(amount_minor, exponent) || '","currency":"' || currency || '"}';
grant execute on function tekil.charge_json(uuid, text, bigint, text, int) to tekil_engine;

-- The same request in protocol version 2, and a storage format too. It relies on merchants never being renamed.
create or replace function tekil.charge_json_v2(operation_id uuid, order_number text, merchant text, invoice_id text,
    amount_minor bigint, currency text, exponent int, account_id bigint, customer_id text, payment_type text,
    description text, metadata text) returns text
    language sql stable parallel safe
    return '{"operationId":"' || operation_id::text || '","orderNumber":"' || order_number
        || '","merchant":' || to_json(merchant)::text || ',"merchantReference":' || to_json(invoice_id)::text
        || ',"amount":"' || tekil.amount_text(amount_minor, exponent) || '","currency":"' || currency
        || '","accountId":' || account_id::text
        || coalesce(',"customerId":' || to_json(nullif(customer_id, ''))::text, '')
        || coalesce(',"paymentType":' || to_json(nullif(payment_type, ''))::text, '')
        || coalesce(',"description":' || to_json(nullif(description, ''))::text, '')
        || coalesce(',"metadata":' || metadata, '') || '}';
grant execute on function tekil.charge_json_v2 to tekil_engine;
