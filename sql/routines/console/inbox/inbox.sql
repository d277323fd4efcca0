-- needs: inbox/waiting_item console/inbox/item_details
-- Everything that waits for an operator; see sql/routines/inbox/README.md. item_id is "kind/object_id". Read `details` only for the
-- rows of one page: it has the deadline, the role that can act, the open request and the status inquiries.
create view console.inbox as
select w.kind || '/' || w.object_id as item_id, w.kind, w.object_id, w.record_id, w.payment_id, w.status, w.opened_at,
       (extract(epoch from w.opened_at) * 1000000)::bigint as opened_us, w.amount_minor, w.currency, c.exponent, w.reference,
       w.idempotency_key, m.name as merchant, v.name as provider,
       case w.kind when 'payment' then (select p.unknown_reason from tekil.payment p where p.operation_id = w.record_id) else w.cause end as cause,
       (select o.login from tekil.desk_take t join tekil.operator o on o.operator_id = t.operator_id
         where t.kind = w.kind and t.object_id = w.object_id) as assignee,
       to_jsonb(console.item_details(w.kind, w.object_id)) as details
  from tekil.waiting_item w
  left join tekil.currency c on c.code = w.currency
  left join tekil.merchant m on m.merchant_id = w.merchant_id
  left join tekil.provider v on v.provider_id = w.provider_id;
grant select on console.inbox to tekil_support, tekil_auditor, tekil_admin;
