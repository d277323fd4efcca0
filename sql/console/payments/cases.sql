-- A payment's cases, the newest first.
select c.kind, c.state, c.case_id from console.reconciliation_case c where c.operation_id = :operation_id::uuid
 order by c.case_id desc
