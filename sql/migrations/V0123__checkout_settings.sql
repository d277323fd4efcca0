-- The payment methods of a Stripe checkout, separated by commas. Null: cards only.
alter table tekil.provider add column payment_methods text;

-- Takes the merchant's checkouts while the circuit breaker of its default provider is open.
alter table tekil.merchant add column fallback_provider_id bigint;
alter table tekil.merchant add foreign key (fallback_provider_id) references tekil.provider not valid;
