-- A page of disputes by (deadline_us, dispute_id), with the columns of list.sql. One without a deadline comes last.
select d.dispute_id::text, (select to_jsonb(r)::text from console.record r where r.record_id = d.dispute_id),
       d.status = 'open' and (console.item_details('dispute', d.dispute_id::text)).request_id is not null, d.deadline_us, t.taken_by
  from console.dispute d left join console.desk_item t on t.kind = 'dispute' and t.object_id = d.dispute_id::text
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where open
   and d.status = 'open'
--@ where closed
   and d.status <> 'open'
--@ where assignee
   and case :assignee::text when 'me' then t.is_mine when 'nobody' then t.taken_by is null else t.taken_by = :assignee end
--@ where operation
   and :operation_id::uuid in (d.dispute_id, d.operation_id)
--@ where word
   and (d.invoice_id like :word_prefix or starts_with(d.reference, :word))
--@ where invoice
   and d.invoice_id = :invoice
--@ where invoice_prefix
   and d.invoice_id like :invoice_prefix
--@ where merchant
   and d.merchant = :merchant
--@ where provider
   and d.provider = :provider
--@ where currency
   and d.currency = :currency
--@ where amount_over
   and d.amount_minor > :amount_over::numeric * 10::numeric ^ d.exponent
--@ where amount_from
   and d.amount_minor >= :amount_from::numeric * 10::numeric ^ d.exponent
--@ where amount_under
   and d.amount_minor < :amount_under::numeric * 10::numeric ^ d.exponent
--@ where amount_to
   and d.amount_minor <= :amount_to::numeric * 10::numeric ^ d.exponent
--@ where amount
   and d.amount_minor = :amount::numeric * 10::numeric ^ d.exponent
--@ where created_from
   and d.opened_us >= :created_from::bigint
--@ where created_before
   and d.opened_us < :created_before::bigint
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
