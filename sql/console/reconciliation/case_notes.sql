-- The notes on a case and on its payment, the newest first; null where the role does not read it.
select n.at_us, n.written_by, n.note
  from (select * from console.note x where x.kind = 'case' and x.object_id = :case_id::text
        union all
        select * from console.note x
         where x.kind = 'payment' and x.object_id = (select c.operation_id::text from console.reconciliation_case c where c.case_id = :case_id::bigint)) n
 order by n.at_us desc, n.note_id desc
 limit 50
