-- A page of a customer's timeline. A payment or dispute has its row of console.record.
select e.id, e.kind, e.sort_us, e.at_us, e.link, e.status, e.amount_minor, e.currency, e.exponent, e.reference, e.idempotency_key, e.detail,
       case when e.kind in ('payment', 'dispute') then (select to_jsonb(r)::text from console.record r where r.record_id = right(e.link, 36)::uuid) end
  from console.customer_timeline(:anchor, :start_us::bigint, :goes_back::boolean, :limit::bigint) e
 where true
{{after}}
{{order}}
 limit :limit
--@ after older
   and (e.sort_us, e.id collate "C") < (:cursor_us::bigint, :cursor_id::text)
--@ after older_or_same
   and (e.sort_us, e.id collate "C") <= (:cursor_us::bigint, :cursor_id::text)
--@ after newer
   and (e.sort_us, e.id collate "C") > (:cursor_us::bigint, :cursor_id::text)
--@ after newer_or_same
   and (e.sort_us, e.id collate "C") >= (:cursor_us::bigint, :cursor_id::text)
--@ order newest
 order by e.sort_us desc, e.id collate "C" desc
--@ order oldest
 order by e.sort_us, e.id collate "C"
