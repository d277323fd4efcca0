-- What messages belong to: payments and withdrawals.
create or replace view tekil.message_owner as
select p.operation_id, p.merchant_id, p.idempotency_key from tekil.payment p
union all
select w.withdrawal_id, w.merchant_id, w.idempotency_key from tekil.withdrawal w;
grant select on tekil.message_owner to tekil_engine;
