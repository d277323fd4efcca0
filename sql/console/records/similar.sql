-- The invoice of another charge to the same customer with this payment's amount, less than a day apart.
select case when f.link = 'payment/' || r.record_id then f.other_reference else f.reference end
  from (select x.record_id, x.reference, x.created_us from console.record x
         where x.record_id = :operation_id::uuid and x.kind = 'payment' and x.status = 'Completed' offset 0) r
 cross join lateral console.customer_findings('payment/' || r.record_id) f
 where f.finding = 'similar' and f.status = 'charged'
   and (f.link = 'payment/' || r.record_id or (f.other_reference, f.other_at_us) = (r.reference, r.created_us))
 limit 1
