-- Opens a lira account that holds $2 kuruş, and lets the merchant $1 debit it. Returns its number.
with opened as materialized (select tekil.open_account('TRY', 'Test customer', 'customer') as account_id),
funded as materialized (select o.account_id, tekil.fund_account(gen_random_uuid(), o.account_id, $2::bigint, 'demo') from opened o)
insert into tekil.merchant_account (merchant_id, account_id)
select m.merchant_id, f.account_id from tekil.merchant m, funded f where m.name = $1::text
returning account_id
