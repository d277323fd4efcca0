-- The open case of the payment with the tag $1, or else of the kind $1.
select c.case_id::text from tekil.reconciliation_case c left join plan p on p.operation_id = c.operation_id
 where c.state = 'open' and $1::text in (p.tag, c.kind) order by c.case_id limit 1
