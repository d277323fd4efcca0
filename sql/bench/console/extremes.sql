-- The oldest payment, which gets 10,000 retries unless it has them. Each retry is a row of its own, which is the worst case: an engine
-- stores those of one moment as one. Also the account that long_ledger.sql fills, which is opened if it is missing.
with payment as (select p.* from tekil.payment p order by p.created_at limit 1),
retried as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts)
    select p.merchant_id, p.idempotency_key, p.operation_id, case n % 10 when 0 then 'mismatch' else 'replay' end, '{"times": 1}'
      from payment p, generate_series(1, 10000) n
     where not exists (select from tekil.key_event e
                        where e.merchant_id = p.merchant_id and e.idempotency_key = p.idempotency_key and e.kind = 'replay'))
select p.operation_id::text, coalesce((select a.account_id from tekil.account a where a.owner_name = 'long ledger'),
                                      tekil.open_account(p.currency, 'long ledger', 'merchant'))
  from payment p
