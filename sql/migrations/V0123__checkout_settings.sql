-- The payment methods of a Stripe checkout, separated by commas. Null: cards only.
alter table tekil.provider add column payment_methods text;

-- Takes the merchant's checkouts while the circuit breaker of its default provider is open.
alter table tekil.merchant add column fallback_provider_id bigint;
alter table tekil.merchant add foreign key (fallback_provider_id) references tekil.provider not valid;

-- may_be_delayed: the page offers a payment method that can fail days after the customer has paid.
alter table tekil.staged_payment
    add column offers_instalments boolean not null default false,
    add column may_be_delayed boolean not null default false,
    add column instalments smallint,
    add column last_decline_code text,
    drop constraint staged_payment_doubt_check,
    add constraint staged_payment_doubt_check check (doubt in ('page_overdue', 'hold_overdue', 'amount_mismatch', 'pending')) not valid;

-- A provider's explanation of its latest refusal of a payment, refund or withdrawal. That of a step belongs to its payment.
create table tekil.provider_error (
    object_id uuid primary key,
    code text,
    message text,
    parameter text,
    request_id text
);
grant select, insert, update on tekil.provider_error to tekil_engine;
