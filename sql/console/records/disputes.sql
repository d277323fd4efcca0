-- A page of disputes by (deadline_us, dispute_id), with the columns of list.sql. One without a deadline comes last.
select d.dispute_id::text, (select to_jsonb(r)::text from console.record r where r.record_id = d.dispute_id),
       d.status = 'open' and (console.item_details('dispute', d.dispute_id::text)).request_id is not null, d.deadline_us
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
