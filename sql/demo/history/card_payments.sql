-- Makes a card payment for `shop` through the provider `cards`. With an account it tops that up.
-- With only a customer it tops up a new wallet, and spends four fifths.
create function pg_temp.card_payment(engine uuid, invoice text, amount_minor bigint, customer text, account bigint) returns void
    language plpgsql
as $$
declare
    id constant uuid := pg_temp.id_at(pg_temp.step_time());
    shop constant tekil.merchant := (select m from tekil.merchant m where m.name = 'shop');
    reference constant text := 'CRD-' || invoice;
    cards tekil.provider;
    wallet bigint;
begin
    insert into tekil.provider (name, base_url, can_idempotent, can_inquiry)
    select 'cards', v.base_url, true, true from tekil.provider v where v.provider_id = shop.default_provider_id on conflict do nothing;
    select * into cards from tekil.provider v where v.name = 'cards';
    select w.wallet into wallet from tekil.open_wallet(shop.merchant_id, 'wallet-' || customer, gen_random_uuid(), 1::smallint,
        sha256(uuid_send(id)), 'TRY', customer, engine) w where customer is not null and account is null;
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status, provider_id,
        customer_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, lease_holder, locked_until, lease_epoch,
        created_at, expires_at, claim_event, claimed_by, payment_method, credit_account_id)
    values (shop.merchant_id, 'shop-' || invoice, id, 1, sha256(uuid_send(id)), 'Processing', cards.provider_id, customer, 'sale', invoice,
        false, amount_minor, 'TRY', engine, clock_timestamp() + interval '30 seconds', 1, clock_timestamp(),
        clock_timestamp() + shop.key_retention, nextval('tekil.key_event_event_id_seq'), engine, '{"token":"tok_demo"}',
        coalesce(account, wallet));
    perform tekil.accept_claims(true, array[id], '{1}', engine, false, array[tekil.charge_json(id, invoice, amount_minor, 'TRY', 2::smallint)],
        array[cards.version], '30 seconds', '0.5 seconds');
    perform tekil.finish_operations(array[id], '{1}', '{1}', '{captured}', array[reference], '{null}', '{201}', '{null}', engine, '{f}', '{0}', '{f}');
    perform tekil.transfer(gen_random_uuid(), 'transfer', wallet, a.account_id, amount_minor * 4 / 5, 'demo')
       from tekil.account a where wallet is not null and a.collection_of = shop.merchant_id and a.currency = 'TRY';
end
$$
