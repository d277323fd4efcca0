-- Filters with the values of the oldest payment, which are the furthest from the start of the list.
select f.filter
  from (select * from tekil.payment order by created_at limit 1) p
  join tekil.merchant m on m.merchant_id = p.merchant_id
  join tekil.provider v on v.provider_id = p.provider_id,
       to_char(p.created_at, 'YYYY-MM-DD') d (day),
       unnest(array['id:' || p.operation_id, 'key:' || p.idempotency_key, 'key:' || left(p.idempotency_key, 2) || '*',
                    'key:' || left(p.idempotency_key, 4) || '*', 'key:' || left(p.idempotency_key, 6) || '*', 'invoice:' || p.invoice_id,
                    'invoice:' || left(p.invoice_id, 1) || '*', 'invoice:' || left(p.invoice_id, 4) || '*', left(p.invoice_id, 2),
                    'merchant:' || m.name, 'provider:' || v.name, 'account:' || p.account_id,
                    'account:' || p.account_id || '..' || p.account_id + 3, 'amount:' || tekil.amount_text(p.amount_minor, 2),
                    'currency:' || p.currency, 'type:' || p.payment_type, 'reference:' || p.provider_reference, 'created:' || d.day,
                    'retried:' || d.day, 'unknown:' || d.day, 'merchant:' || m.name || ' currency:EUR',
                    'merchant:' || m.name || ' state:failed']) f (filter)
 where f.filter is not null
