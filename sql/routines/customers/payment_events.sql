-- needs: customers/key_repeats
-- A payment's refunds, captures, cancellations and their repeated requests, its disputes and cases, as rows of its customer's timeline.
create or replace function tekil.payment_events(paid tekil.payment) returns setof tekil.customer_event
    language sql stable rows 1
as $$
    select 'refund/' || f.refund_id, 'refund', f.created_at, f.created_at, 'payment/' || paid.operation_id,
           case when f.reversed_at is null then f.status else 'Failed' end, f.amount_minor, f.currency, paid.invoice_id,
           f.merchant_key collate "default", case when f.charge_reference is not null then 'extra_charge' end
      from tekil.refund f where f.operation_id = paid.operation_id
    union all
    select 'step/' || o.operation_id, o.kind, o.created_at, o.created_at, 'payment/' || paid.operation_id, o.status, o.amount_minor,
           o.currency, paid.invoice_id, o.merchant_key, null
      from tekil.payment_step o where paid.stage is not null and o.payment_id = paid.operation_id and o.operation_id <> o.payment_id
    union all
    select 'repeat/' || c.id, 'repeat', c.at, r.last_at, 'payment/' || paid.operation_id, 'repeated', null, null, paid.invoice_id, c.key,
           r.times::text
      from (select f.refund_id, f.merchant_key collate "default", f.created_at from tekil.refund f where f.operation_id = paid.operation_id
            union all
            select o.operation_id, o.merchant_key, o.created_at from tekil.payment_step o
             where paid.stage is not null and o.payment_id = paid.operation_id and o.operation_id <> o.payment_id) c (id, key, at)
     cross join lateral tekil.key_repeats(paid.merchant_id, c.key, c.id) r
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
