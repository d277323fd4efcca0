-- Opens a checkout page of `bilet` for one of its planned customers, and returns the payment's id.
create function pg_temp.open_checkout(engine uuid, invoice text, amount_minor bigint) returns uuid
    language plpgsql
as $$
declare
    id constant uuid := pg_temp.id_at(pg_temp.step_time());
begin
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status, account_id,
        provider_id, customer_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, lease_holder, locked_until,
        lease_epoch, created_at, expires_at, claim_event, claimed_by, kind, checkout)
    select m.merchant_id, 'bilet-' || invoice, id, 1, sha256(uuid_send(id)), 'Processing', p.account_id, m.default_provider_id,
           p.customer_id, 'sale', invoice, false, open_checkout.amount_minor, p.currency, engine, clock_timestamp() + interval '30 seconds', 1,
           clock_timestamp(), clock_timestamp() + m.key_retention, nextval('tekil.key_event_event_id_seq'), engine, 'checkout',
           '{"returnUrl":"https://shop.example/orders","isManual":false,"saveMethod":false}'
      from tekil.merchant m, (select * from plan x where x.tag like 'outage %' order by hashtext(x.tag || invoice) limit 1) p
     where m.name = 'bilet';
    perform tekil.accept_claims(false, array[id], '{1}', engine);
    perform tekil.open_attempts(array[id], '{1}', array[tekil.charge_json(id, invoice, amount_minor, 'TRY', 2::smallint)], engine,
        '30 seconds', '0.5 seconds');
    perform tekil.finish_operations(array[id], '{1}', '{1}', '{awaiting}', array['PAGE-' || invoice], '{null}', '{201}', '{null}', engine,
        '{f}', null, null, array['{"redirectUrl":"https://bank.example/pay"}']);
    return id;
end
$$
