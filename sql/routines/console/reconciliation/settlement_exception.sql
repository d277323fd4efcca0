-- needs: console/version
-- What a settlement file leaves open: lines that settle nothing yet, and payments and refunds that it should have and lacks; with the case
-- that was opened for it. The difference is the file's money less ours: what it tells and our books do not have is above zero.
create view console.settlement_exception as
select x.consequence_id, x.file_id, x.line_id, l.physical_line, l.kind, x.payment_id, x.state, x.outcome, k.case_id,
       x.state <> 'done' or k.case_id is not null as is_open,
       case when x.refund_id is not null then r.amount_minor
            when l.line_id is null then - p.amount_minor
            when x.outcome in ('amount_mismatch', 'refund_mismatch') and p.currency = l.currency
            then l.amount_minor - case when r.status = 'Completed' then - r.amount_minor
                                       when r.refund_id is null and p.status = 'Completed' then coalesce(p.captured_minor, p.amount_minor)
                                       else 0 end
            when x.outcome = 'withdrawal_mismatch' and w.currency = l.currency and w.status = 'Completed'
            then l.amount_minor - sign(l.amount_minor)::int * w.amount_minor
            when x.outcome = 'corrected_line' then coalesce((x.facts ->> 'amountMinor')::bigint, 0) - l.amount_minor
            else l.amount_minor end as difference_minor,
       coalesce(l.currency, p.currency) as currency, c.exponent, p.invoice_id, m.name as merchant, coalesce(p.stage, p.status) as payment_status,
       w.withdrawal_id, w.reference as withdrawal_reference
  from tekil.settlement_consequence x
  left join tekil.settlement_line l on l.line_id = x.line_id
  left join tekil.payment p on p.operation_id = coalesce(l.payment_id, x.payment_id)
  left join tekil.refund r on r.refund_id = coalesce(l.refund_id, x.refund_id)
  left join tekil.withdrawal w on w.withdrawal_id = l.withdrawal_id
  left join tekil.merchant m on m.merchant_id = coalesce(p.merchant_id, w.merchant_id)
  left join tekil.currency c on c.code = coalesce(l.currency, p.currency)
  -- What a case is about: the payment or withdrawal, else the line's own key.
  left join tekil.reconciliation_case k on k.kind = x.outcome and k.state = 'open'
        and k.subject = coalesce(l.payment_id, l.withdrawal_id,
                                 case when x.outcome = 'unexpected_withdrawal' and l.operation_ref ~* '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'
                                      then l.operation_ref::uuid end,
                                 case when l.occurrence > 1 then md5(l.line_key || ' ' || l.occurrence)::uuid else l.line_key end, x.payment_id);
grant select on console.settlement_exception to tekil_support, tekil_auditor, tekil_admin;
