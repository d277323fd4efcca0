-- The payments of the history. outcome is what the bank did: captured, declined, lost (booked, without a response) or
-- unsent (neither booked nor answered). With asked_after the response is lost, and an inquiry brings it that much later.
-- A tag names a payment that a later step uses, and an incident the one that it belongs to.
-- The last four times are those of the seeding, at which its batch passed each phase.
create temporary table plan (
    number int primary key, operation_id uuid not null unique, at timestamptz not null, merchant_id bigint not null,
    provider_id bigint not null, account_id bigint not null, customer_id text not null, currency text not null,
    amount_minor bigint not null, invoice_id text not null, outcome text not null, tag text unique, incident text,
    latency interval not null, asked_after interval,
    claimed_at timestamptz, sent_at timestamptz, answered_at timestamptz, done_at timestamptz)
