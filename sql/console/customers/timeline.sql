-- A page of a customer's history, with one group for each invoice.
select e.id, e.sort_us, e.sort_key, e.rank, e.kind, e.at_us, e.link, e.status, e.amount_minor, e.currency, e.exponent, e.reference,
       e.idempotency_key, e.detail, e.response_status, e.times
  from console.customer_invoices(:anchor, :start_us::bigint, :goes_back::boolean, :limit::bigint) e
 where true
{{after}}
{{order}}
 limit :limit
--@ after older
   and (e.sort_us, e.sort_key collate "C") < (:cursor_us::bigint, :cursor_id::text)
--@ after older_or_same
   and (e.sort_us, e.sort_key collate "C") <= (:cursor_us::bigint, :cursor_id::text)
--@ after newer
   and (e.sort_us, e.sort_key collate "C") > (:cursor_us::bigint, :cursor_id::text)
--@ after newer_or_same
   and (e.sort_us, e.sort_key collate "C") >= (:cursor_us::bigint, :cursor_id::text)
--@ order newest
 order by e.sort_us desc, e.sort_key collate "C" desc
--@ order oldest
 order by e.sort_us, e.sort_key collate "C"
