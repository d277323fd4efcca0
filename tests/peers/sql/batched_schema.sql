-- The fewest rows that a payment needs, written in batches: an upper bound for one PostgreSQL process.
-- The functions need the schema batched in search_path.
CREATE SCHEMA batched;
SET search_path = batched;

CREATE TABLE idempotency_record (
    merchant_id bigint NOT NULL,
    key text NOT NULL,
    hash bytea NOT NULL,
    operation_id uuid NOT NULL,
    status smallint NOT NULL,
    locked_until timestamptz,
    response_status smallint,
    response_body text,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (merchant_id, key)
) WITH (fillfactor = 85);

CREATE TABLE account (
    account_id bigint PRIMARY KEY,
    available bigint NOT NULL CHECK (available >= 0),
    reserved bigint NOT NULL DEFAULT 0
) WITH (fillfactor = 50);

CREATE TABLE payment (
    operation_id uuid PRIMARY KEY,
    merchant_id bigint NOT NULL,
    invoice_id bigint NOT NULL,
    account_id bigint NOT NULL,
    amount bigint NOT NULL,
    currency smallint NOT NULL,
    status smallint NOT NULL,
    reservation_status smallint NOT NULL,
    reservation_expires_at timestamptz,
    created_at timestamptz NOT NULL DEFAULT now(),
    UNIQUE (merchant_id, invoice_id)
) WITH (fillfactor = 85);

CREATE TABLE outbox (
    position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    operation_id uuid NOT NULL,
    type smallint NOT NULL,
    payload jsonb NOT NULL
);

CREATE TABLE ledger_entry (
    entry_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    operation_id uuid NOT NULL,
    account_id bigint NOT NULL,
    amount bigint NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX ON ledger_entry (account_id, entry_id);

INSERT INTO account SELECT id, 1e15::bigint FROM generate_series(0, 9999) id;

-- A random UUID whose first bytes are the time in microseconds, marked as version 7.
CREATE FUNCTION time_sorted_uuid() RETURNS uuid LANGUAGE sql VOLATILE AS $$
    SELECT encode(set_byte(set_byte(
        overlay(uuid_send(gen_random_uuid())
                PLACING substring(int8send((extract(epoch FROM clock_timestamp()) * 1000000)::bigint) FROM 1 FOR 8)
                FROM 1 FOR 8),
        6, 112), 8, 128), 'hex')::uuid
$$;

-- Claims and accepts a batch, and leaves its ids in session settings for finish().
CREATE FUNCTION accept(size int, base bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    operations uuid[];
    keys text[];
    merchants bigint[];
    payers bigint[];
    invoices bigint[];
BEGIN
    SELECT array_agg(time_sorted_uuid()), array_agg(gen_random_uuid()::text ORDER BY n), array_agg(1 + n % 100),
           array_agg(100 + (base + n * 7) % 9900), array_agg(base + n)
    INTO operations, keys, merchants, payers, invoices
    FROM generate_series(1, size) n;

    INSERT INTO idempotency_record (merchant_id, key, hash, operation_id, status, locked_until)
    SELECT merchant, key, '\xaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', operation, 1,
           now() + interval '30 s'
    FROM unnest(merchants, keys, operations) batch (merchant, key, operation)
    ORDER BY merchant, key
    ON CONFLICT DO NOTHING;

    INSERT INTO payment
    SELECT operation, merchant, invoice, payer, 1000, 1, 1, 1, now() + interval '5 min'
    FROM unnest(operations, merchants, invoices, payers) batch (operation, merchant, invoice, payer);

    UPDATE account SET available = available - total.amount, reserved = reserved + total.amount
    FROM (SELECT payer, count(*) * 1000 AS amount FROM unnest(payers) payer GROUP BY payer ORDER BY payer) total
    WHERE account_id = total.payer AND available >= total.amount;

    INSERT INTO outbox (operation_id, type, payload)
    SELECT operation, 1, '{"amount":"10.00","currency":"TRY","invoiceId":1}' FROM unnest(operations) operation;

    PERFORM set_config('batched.operations', operations::text, false);
    PERFORM set_config('batched.payers', payers::text, false);
    PERFORM set_config('batched.keys', keys::text, false);
    PERFORM set_config('batched.merchants', merchants::text, false);
END $$;

CREATE FUNCTION finish() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    operations uuid[] := current_setting('batched.operations')::uuid[];
    payers bigint[] := current_setting('batched.payers')::bigint[];
    keys text[] := current_setting('batched.keys')::text[];
    merchants bigint[] := current_setting('batched.merchants')::bigint[];
BEGIN
    UPDATE payment SET status = 2, reservation_status = 2
    FROM unnest(operations) operation
    WHERE operation_id = operation AND status = 1;

    UPDATE account SET reserved = reserved - total.amount
    FROM (SELECT payer, count(*) * 1000 AS amount FROM unnest(payers) payer GROUP BY payer ORDER BY payer) total
    WHERE account_id = total.payer;

    INSERT INTO ledger_entry (operation_id, account_id, amount)
    SELECT operation, payer, -1000 FROM unnest(operations, payers) batch (operation, payer)
    UNION ALL
    SELECT operation, 1, 1000 FROM unnest(operations) operation;

    UPDATE idempotency_record claimed
    SET status = 2, response_status = 201, response_body = '{"status":"Completed"}', locked_until = NULL
    FROM unnest(merchants, keys) batch (merchant, key)
    WHERE claimed.merchant_id = batch.merchant AND claimed.key = batch.key;
END $$;
