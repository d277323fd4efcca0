-- needs: console/version
-- Refunds whose outcome is not known, with their payment, their next inquiry and the open request to resolve them.
create view console.unknown_refund as
select r.refund_id, r.operation_id, r.created_at, (extract(epoch from r.created_at) * 1000000)::bigint as created_us,
       r.amount_minor, r.currency, c.exponent, p.invoice_id, m.name as merchant, v.name as provider, r.provider_reference,
       r.unknown_reason, v.can_inquiry as can_ask, (extract(epoch from k.locked_until) * 1000000)::bigint as due_us,
       (select q.request_id from tekil.action_request q
         where q.operation_id = r.operation_id and q.object_id = r.refund_id::text and q.state in ('pending', 'approved')
         order by q.created_at desc limit 1) as request_id
  from tekil.refund r
  left join tekil.idempotency_record k on k.operation_id = r.refund_id
  join tekil.payment p on p.operation_id = r.operation_id
  join tekil.merchant m on m.merchant_id = r.merchant_id
  join tekil.provider v on v.provider_id = r.provider_id
  join tekil.currency c on c.code = r.currency
 where r.status = 'Unknown';
grant select on console.unknown_refund to tekil_support, tekil_auditor, tekil_admin;
