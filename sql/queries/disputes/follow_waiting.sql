-- Applies the disputes that were reported before their payment had an outcome.
select tekil.follow_disputes(array_agg(w.operation_id), $1)
  from (select d.operation_id from tekil.dispute d
         where d.is_waiting and (select p.status from tekil.payment p where p.operation_id = d.operation_id) in ('Completed', 'Failed')
         limit 20) w
having count(*) > 0
