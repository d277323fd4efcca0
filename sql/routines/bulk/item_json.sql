-- A payment of a bulk request, as consoles list it.
create or replace view tekil.item_json as
select p.operation_id, jsonb_build_object('paymentId', p.operation_id, 'invoice', p.invoice_id, 'merchant', m.name, 'provider', v.name,
           'currency', p.currency, 'status', coalesce(p.stage, p.status)) as facts
  from tekil.payment p join tekil.merchant m on m.merchant_id = p.merchant_id join tekil.provider v on v.provider_id = p.provider_id;
