-- needs: payments/payment_json payments/charge_json stages/staged_json
-- The bodies that are derived from a payment instead of being stored. The columns behind them never change after its end,
-- except that erasure removes the metadata.
create or replace view tekil.payment_text as
select p.operation_id,
       tekil.payment_json(p.operation_id, 'Processing', p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency, c.exponent,
           null, null, null, p.created_at, null, p.metadata) as requested,
       case when p.stage is not null then (select body from tekil.staged_text(p.operation_id, true))
            else tekil.payment_json(p.operation_id, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency, c.exponent,
                     p.provider_reference, p.decline_code, p.failure_code, p.created_at, p.completed_at, p.metadata) end as response,
       tekil.charge_json(p.operation_id, p.invoice_id, p.amount_minor, p.currency, c.exponent) as charge, p.stage is not null as is_staged
  from tekil.payment p join tekil.currency c on c.code = p.currency;
grant select on tekil.payment_text to tekil_engine;
