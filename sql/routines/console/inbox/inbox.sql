-- needs: inbox/waiting_item console/inbox/item_details
-- Everything that waits for an operator; see sql/routines/inbox/README.md. item_id is "kind/object_id". Read `details` only for the
-- rows of one page: it has the deadline, the role that can act, the open request and the status inquiries.
-- There are no joins, because PostgreSQL reads the columns of an unused join too, and a count would then read every row.
create view console.inbox as
select w.kind || '/' || w.object_id as item_id, w.kind, w.object_id, w.record_id, w.payment_id, w.status, w.opened_at,
       (extract(epoch from w.opened_at) * 1000000)::bigint as opened_us, w.amount_minor, w.currency,
       ((select jsonb_object_agg(c.code, c.exponent) from tekil.currency c) -> w.currency)::smallint as exponent, w.reference, w.idempotency_key,
       (select m.name from tekil.merchant m where m.merchant_id = w.merchant_id) as merchant,
       (select jsonb_object_agg(v.provider_id, v.name) from tekil.provider v) ->> w.provider_id::text as provider, w.cause,
       (select o.login from tekil.desk_take t join tekil.operator o on o.operator_id = t.operator_id
         where t.kind = w.kind and t.object_id = w.object_id) as assignee,
       to_jsonb(console.item_details(w.kind, w.object_id)) as details
  from tekil.waiting_item w;
grant select on console.inbox to tekil_support, tekil_auditor, tekil_admin;
