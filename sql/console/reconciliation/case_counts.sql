-- How many cases are open, overdue and with this person, and the money at risk; a row for each currency, and one for cases that
-- tell no money. A sum that 64 bits cannot hold is null.
select c.currency, c.exponent, case when sum(c.at_risk_minor) < 9e18 then sum(c.at_risk_minor)::bigint end, count(*),
       count(*) filter (where c.is_overdue), count(*) filter (where d.is_mine)
  from console.reconciliation_case c
  left join console.desk_item d on d.kind = 'case' and d.object_id = c.case_id::text
 where c.is_pending
 group by c.currency, c.exponent
 order by sum(c.at_risk_minor) / 10::numeric ^ c.exponent desc nulls last, c.currency
