-- The console's customer page finds a customer's wallets by their holder, and a dispute by the provider's reference.
-- A payment writes neither index.

create index account_wallet_owner on tekil.account (owner_name) where is_wallet;
create index dispute_reference on tekil.dispute (reference) where reference is not null;

create type tekil.customer as (merchant_id bigint, customer_id text, wallets bigint[]);
create type tekil.customer_event as (id text, kind text, sort_at timestamptz, at timestamptz, link text, status text, amount_minor bigint,
    currency text, reference text, idempotency_key text, detail text);
