-- needs: console/people/reads_customers
-- The lines of settlement files, by (file_id, line_id), each with the payment that it is about and the rule by which it settles
-- it. What the provider and the merchant call it is masked for support.
create view console.settlement_line as
select l.line_id, l.file_id, l.record_no, l.physical_line, l.kind, l.provider_type, l.is_booked, l.amount_minor, l.currency,
       c.exponent, l.fee_minor, l.payment_id, l.refund_id, l.named_by, m.rule, p.invoice_id, n.name as merchant,
       coalesce(p.stage, p.status) as payment_status, p.amount_minor as payment_minor, p.currency as payment_currency,
       case when console.reads_customers() then l.provider_ref end as provider_reference,
       case when console.reads_customers() then l.merchant_ref end as merchant_reference,
       (extract(epoch from l.event_at) * 1000000)::bigint as event_us, l.booking_date::text as booked_on, l.value_date::text as value_on,
       w.withdrawal_id, w.reference as withdrawal_reference
  from tekil.settlement_line l
  left join tekil.settlement_match m on m.line_id = l.line_id
  left join tekil.payment p on p.operation_id = l.payment_id
  left join tekil.withdrawal w on w.withdrawal_id = coalesce(l.withdrawal_id, case l.kind when 'entry' then (
                select d.withdrawal_id from tekil.deposit d where d.line_id = l.line_id) end)
  left join tekil.merchant n on n.merchant_id = coalesce(p.merchant_id, w.merchant_id)
  left join tekil.currency c on c.code = l.currency;
grant select on console.settlement_line to tekil_support, tekil_auditor, tekil_admin;
