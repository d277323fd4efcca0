-- A page of disputes by (deadline_us, dispute_id), with the columns of list.sql. One without a deadline comes last.
select d.dispute_id::text, (select to_jsonb(r)::text from console.record r where r.record_id = d.dispute_id) as record,
       d.status = 'open' and (console.item_details('dispute', d.dispute_id::text)).request_id is not null as has_request,
       d.deadline_us, t.taken_by
  from console.dispute d left join console.desk_item t on t.kind = 'dispute' and t.object_id = d.dispute_id::text
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ shared d reference=d.invoice_id assignee=t.taken_by
--@ where open
   and d.status = 'open'
--@ where closed
   and d.status <> 'open'
--@ where operation
   and :operation::uuid in (d.dispute_id, d.operation_id)
--@ where word
   and (d.invoice_id like :word_prefix or starts_with(d.reference, :word)
        or d.reason = any (:reasons::text[]) or ' ' || d.reason ilike '% ' || :word_prefix)
--@ where created
   and d.opened_us >= :created_from::bigint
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
