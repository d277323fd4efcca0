-- A payment's cases, the newest first, and whether each ended with the provider's refund of the charge.
select c.kind, c.state, c.opened_us,
       exists (select from console.action_request r where r.operation_id = c.operation_id and r.kind = 'return_charge'
                  and r.object_id = c.case_id::text and r.state = 'executed')
  from console.reconciliation_case c where c.operation_id = :operation_id::uuid
 order by c.case_id desc
