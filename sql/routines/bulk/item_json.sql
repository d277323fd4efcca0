-- needs: evidence/outcome_subject
-- An item of a bulk request, as consoles list it. paymentId and invoice are also a refund's or withdrawal's id and reference.
create or replace view tekil.item_json as
select s.id as operation_id, jsonb_build_object('paymentId', s.id, 'invoice', s.name, 'object', s.object, 'currency', s.currency,
           'merchant', (select m.name from tekil.merchant m where m.merchant_id = s.merchant_id),
           'provider', (select v.name from tekil.provider v where v.provider_id = s.provider_id), 'status', s.status) as facts
  from tekil.outcome_subject s;
