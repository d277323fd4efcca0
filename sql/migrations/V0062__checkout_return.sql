-- Hosted pages at Stripe and iyzico.

-- When the customer's return last prompted an inquiry.
alter table tekil.staged_payment add column returned_at timestamptz;

-- A Checkout Session whose address nobody has received cannot be paid.
update tekil.provider_kind set repeats_pages = true where kind = 'stripe';
