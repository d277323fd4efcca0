-- The tables of the Node service and of plain_payment.sql. Account 1 is the merchant's; payers start at 100.
CREATE TABLE idempotency_record (
    merchant_id bigint NOT NULL,
    idempotency_key text NOT NULL,
    request_hash char(64) NOT NULL,
    status text NOT NULL,
    operation_id uuid NOT NULL,
    response_status int,
    response_body jsonb,
    locked_until timestamptz,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (merchant_id, idempotency_key)
);

CREATE TABLE account (
    account_id bigint PRIMARY KEY,
    balance numeric(18, 2) NOT NULL CHECK (balance >= 0),
    reserved numeric(18, 2) NOT NULL DEFAULT 0,
    updated_at timestamptz NOT NULL DEFAULT now()
);

CREATE TABLE balance_reservation (
    reservation_id uuid PRIMARY KEY,
    operation_id uuid NOT NULL UNIQUE,
    account_id bigint NOT NULL,
    amount numeric(18, 2) NOT NULL CHECK (amount > 0),
    status text NOT NULL,
    expires_at timestamptz NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
);

CREATE TABLE payment (
    operation_id uuid PRIMARY KEY,
    merchant_id bigint NOT NULL,
    invoice_id bigint NOT NULL,
    amount numeric(18, 2) NOT NULL,
    currency char(3) NOT NULL,
    status text NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    UNIQUE (merchant_id, invoice_id)
);

CREATE TABLE outbox (
    message_id uuid PRIMARY KEY,
    operation_id uuid NOT NULL,
    type text NOT NULL,
    payload jsonb NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    sent_at timestamptz
);
CREATE INDEX ON outbox (created_at) WHERE sent_at IS NULL;

CREATE TABLE ledger_entry (
    entry_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    operation_id uuid NOT NULL,
    account_id bigint NOT NULL,
    amount numeric(18, 2) NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX ON ledger_entry (account_id, entry_id);

INSERT INTO account SELECT id, 1e12 FROM generate_series(0, 9999) id;
