-- Gives Tekil's one merchant :payers funded accounts, and prints the first account's id.
INSERT INTO tekil.account (kind, owner_name, currency, normal_side)
SELECT 'customer', 'payer', 'TRY', 'credit' FROM generate_series(1, :payers);

INSERT INTO tekil.merchant_account (merchant_id, account_id)
SELECT merchant_id, account_id FROM tekil.merchant, tekil.account WHERE owner_name = 'payer';

UPDATE tekil.provider SET max_concurrency = 512;

-- OFFSET 0 keeps the planner from calling fund_account before it has filtered the accounts.
SELECT min(account_id)
FROM (SELECT account_id FROM tekil.account WHERE owner_name = 'payer' OFFSET 0) payer
WHERE tekil.fund_account(gen_random_uuid(), account_id, 1000000000, 'TRY') = 'done';

VACUUM ANALYZE;
