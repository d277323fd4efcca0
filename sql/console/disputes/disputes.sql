-- A page of disputes by (deadline_us, dispute_id), or one of them. `is_asked`: an entry for its payment awaits approval.
select d.dispute_id::text, d.deadline_us, d.status, d.is_inquiry, d.is_answered, d.is_urgent, d.evidence_due_us, d.amount_minor, d.currency,
       d.exponent, d.invoice_id, d.merchant, d.provider, d.reason, d.reference, d.opened_us, d.closed_us, d.taken_minor, d.fee_minor,
       d.fee_currency, d.fee_exponent, d.operation_id::text, d.account_id, d.url, d.case_id, d.source, d.is_of_extra_charge,
       exists (select from console.action_request r where r.is_open and r.kind = 'record_dispute' and r.object_id = d.operation_id::text) as is_asked
  from console.dispute d
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where open
   and d.status = 'open'
--@ where closed
   and d.status <> 'open'
--@ where one
   and d.dispute_id = :dispute_id::uuid
--@ after older
   and (d.deadline_us, d.dispute_id) < (:cursor_us::bigint, :cursor_id::uuid)
--@ after older_or_same
   and (d.deadline_us, d.dispute_id) <= (:cursor_us::bigint, :cursor_id::uuid)
--@ after newer
   and (d.deadline_us, d.dispute_id) > (:cursor_us::bigint, :cursor_id::uuid)
--@ after newer_or_same
   and (d.deadline_us, d.dispute_id) >= (:cursor_us::bigint, :cursor_id::uuid)
--@ order newest
 order by d.deadline_us desc, d.dispute_id desc
--@ order oldest
 order by d.deadline_us, d.dispute_id
