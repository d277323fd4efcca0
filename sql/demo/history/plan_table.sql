-- The payments of the history. outcome is what the bank did: captured, declined, lost (booked, without a response) or
-- unsent (neither booked nor answered). A tag names a payment that a later step uses.
create temporary table plan (
    number int primary key, operation_id uuid not null unique, at timestamptz not null, merchant_id bigint not null,
    provider_id bigint not null, account_id bigint not null, customer_id text not null, currency text not null,
    amount_minor bigint not null, invoice_id text not null, outcome text not null, tag text unique,
    claimed_at timestamptz, sent_at timestamptz, latency interval not null)
