-- needs: console/people/reads_customers compact/balance_reservation
-- What is held for a payment, a refund of it, a withdrawal or a case of theirs, and how the hold ended.
create view console.balance_reservation as
select r.operation_id, r.holder, coalesce(f.operation_id, (
           select k.subject from tekil.case_reservation x join tekil.reconciliation_case k using (case_id)
            where r.holder = 'case' and x.reservation_id = r.operation_id), r.operation_id) as payment_id, r.account_id,
       case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
            else a.owner_name end as owner_name,
       r.amount_minor, r.currency, c.exponent, r.status,
       (extract(epoch from r.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from r.expires_at) * 1000000)::bigint as expires_us,
       (extract(epoch from r.ended_at) * 1000000)::bigint as ended_us,
       f.status as refund_status, coalesce(f.decline_code, f.failure_code) as refund_failure
  from tekil.balance_reservation r
  join tekil.account a on a.account_id = r.account_id
  join tekil.currency c on c.code = r.currency
  left join tekil.refund f on r.holder = 'refund' and f.refund_id = r.operation_id;
grant select on console.balance_reservation to tekil_support, tekil_auditor, tekil_admin;
