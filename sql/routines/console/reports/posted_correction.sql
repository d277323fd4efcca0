-- needs: console/version
-- Posted refunds, write-offs, adjustments and chargebacks, with their requester and approvers. A merchant's refund and an
-- automatic chargeback have no request. An amount is positive where the provider holds less as a result. It is negative for a refund
-- that failed after it was posted, a reversed chargeback, and money that the provider took or paid beyond what was expected.
create view console.posted_correction as
select t.transaction_id, t.kind, t.posted_at, (extract(epoch from t.posted_at) * 1000000)::bigint as posted_us,
       p.operation_id, p.invoice_id, k.case_id, e.currency, c.exponent,
       case t.kind when 'reversal' then e.credited when 'refund_failure' then - e.credited else e.cleared end as amount_minor,
       r.request_id, r.reason_code, coalesce(o.login, m.name || ' (API)', f.requested_by, t.posted_by) as requested_by,
       (select string_agg(a.login, ', ' order by d.at)
          from tekil.action_decision d join tekil.operator a on a.operator_id = d.decided_by
         where d.request_id = r.request_id and d.decision = 'approve') as approved_by,
       k.kind as case_kind
  from tekil.ledger_transaction t
 cross join lateral (
       select min(x.currency) as currency, (sum(x.amount_minor) filter (where x.amount_minor > 0))::bigint as credited,
              coalesce(sum(x.amount_minor) filter (where a.purpose in ('clearing', 'receivable')), 0)::bigint as cleared
         from tekil.ledger_entry x join tekil.account a on a.account_id = x.account_id
        where x.transaction_id = t.transaction_id) e
  join tekil.currency c on c.code = e.currency
  left join tekil.refund f on f.refund_id = t.transaction_id
  left join tekil.action_request asked on asked.refund_id = t.transaction_id
  left join tekil.action_request r
         on r.request_id = coalesce(asked.request_id, substring(t.posted_by from '^request ([0-9a-f-]{36})$')::uuid)
  left join tekil.operator o on o.operator_id = r.requested_by
  left join tekil.reconciliation_case k
         on k.case_id = case when r.kind in ('write_off', 'book_difference', 'refund_charge') then r.object_id::bigint end
  left join tekil.payment p on p.operation_id = coalesce(t.operation_id, k.operation_id)
  left join tekil.merchant m on m.merchant_id = p.merchant_id and f.requested_by = 'merchant ' || p.merchant_id
 where t.kind in ('reversal', 'refund_failure', 'write_off', 'adjustment', 'chargeback');
grant select on console.posted_correction to tekil_support, tekil_auditor, tekil_admin;
