-- A payment's refunds, disputes and cases, as rows of its customer's timeline.
create or replace function tekil.payment_events(paid tekil.payment) returns setof tekil.customer_event
    language sql stable rows 1
as $$
    select 'refund/' || f.refund_id, 'refund', f.created_at, f.created_at, 'payment/' || paid.operation_id,
           case when f.reversed_at is null then f.status else 'Failed' end, f.amount_minor, f.currency, paid.invoice_id,
           f.merchant_key collate "default", case when f.charge_reference is not null then 'extra_charge' end
      from tekil.refund f where f.operation_id = paid.operation_id
    union all
    select 'dispute/' || d.dispute_id, 'dispute', d.opened_at, d.opened_at, 'dispute/' || d.dispute_id, d.status, d.amount_minor,
           d.currency, paid.invoice_id, null, null
      from tekil.dispute d where d.operation_id = paid.operation_id
    union all
    select 'case/' || k.case_id, 'case', k.opened_at, k.opened_at, 'case/' || k.case_id,
           case when k.is_refund_due then 'open' else k.state end, k.at_risk_minor, k.currency, paid.invoice_id, null, k.kind
      from tekil.reconciliation_case k where k.operation_id = paid.operation_id
$$;
revoke all on function tekil.payment_events(tekil.payment) from public;
