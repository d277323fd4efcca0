-- Starts an authorization of `bilet` on a customer's account, or with a payment its capture or cancellation. Returns the operation's id.
create function pg_temp.start_hold_step(engine uuid, kind text, invoice text, amount_minor bigint, account bigint, customer text) returns uuid
    language plpgsql
as $$
declare
    id constant uuid := pg_temp.id_at(pg_temp.step_time());
    bilet constant tekil.merchant := (select m from tekil.merchant m where m.name = 'bilet');
    hold constant tekil.payment := (select p from tekil.payment p where p.merchant_id = bilet.merchant_id and p.invoice_id = invoice);
begin
    perform tekil.claim_keys(array[jsonb_populate_record(null::tekil.claim_row, jsonb_build_object('merchant_id', bilet.merchant_id,
        'idempotency_key', kind || '-' || invoice, 'operation_id', id, 'kind', kind, 'payment_id', hold.operation_id, 'hash_version', 1,
        'request_hash', sha256(uuid_send(id)), 'account_id', coalesce(hold.collection_account_id, account),
        'provider_id', bilet.default_provider_id, 'customer_id', customer, 'payment_type', 'sale', 'invoice_id', invoice,
        'invoice_is_number', true, 'amount_minor', amount_minor, 'currency', 'TRY'))], engine, '30 seconds');
    perform tekil.accept_claims(false, array[id], '{1}', engine);
    return id;
end
$$
