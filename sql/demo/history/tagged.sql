-- The id and amount of the planned payment with the tag $1.
select p.operation_id::text, p.amount_minor from plan p where p.tag = $1
