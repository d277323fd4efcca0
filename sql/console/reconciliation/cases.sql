-- A page of cases by their number (the greater is the newer), with who works on each and whether a request waits for it.
select c.case_id::text, c.opened_us, c.kind, c.severity, c.at_risk_minor, c.currency, c.exponent,
       coalesce(c.invoice_id, c.withdrawal_reference) as reference, c.merchant, c.provider,
       c.due_on, c.is_overdue, c.operation_id::text, d.taken_by,
       exists (select from console.action_request r
                where r.is_open and r.kind in (select k.kind from console.action_kind k where k.object = 'case') and r.object_id = c.case_id::text)
       or exists (select from console.payment_request r where r.is_open and r.operation_id = c.operation_id)
       or exists (select from console.action_request r
                   where r.is_open and r.kind in ('resolve_paid', 'resolve_not_paid') and r.object_id = c.withdrawal_id::text) as has_request,
       c.resolved_us, c.is_refund_due
  from console.reconciliation_case c
  left join console.desk_item d on d.kind = 'case' and d.object_id = c.case_id::text
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ shared c amount_minor=c.at_risk_minor assignee=d.taken_by
--@ where open
   and c.is_pending
--@ where resolved
   and not c.is_pending
--@ where type
   and c.kind = :type
--@ where operation
   and :operation::uuid in (c.operation_id, c.withdrawal_id, c.payout_id)
--@ where word
   and (coalesce(c.invoice_id, c.withdrawal_reference) like :word_prefix or :word in (c.idempotency_key, c.case_id::text))
--@ where invoice
   and coalesce(c.invoice_id, c.withdrawal_reference) = :invoice
--@ where invoice_prefix
   and coalesce(c.invoice_id, c.withdrawal_reference) like :invoice_prefix
--@ where created
   and c.opened_us >= :created_from::bigint
   and c.opened_us < :created_before::bigint
--@ where severity
   and c.severity = :severity
--@ where case
   and c.case_id = :case::bigint
--@ after older
   and c.case_id < :cursor_id::bigint
--@ after older_or_same
   and c.case_id <= :cursor_id::bigint
--@ after newer
   and c.case_id > :cursor_id::bigint
--@ after newer_or_same
   and c.case_id >= :cursor_id::bigint
--@ order newest
 order by c.case_id desc
--@ order oldest
 order by c.case_id
