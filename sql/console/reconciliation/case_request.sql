-- The request that is open for a case, or for its payment, its withdrawal or its payout's arrival.
select r.request_id::text, r.kind, r.requested_by, r.created_us, r.expires_us
  from console.action_request r
 -- A refund request stays open while its refund is Unknown, and must not block the payment's cases.
 where r.state in ('pending', 'approved', 'executing')
                 and (r.kind in (select k.kind from console.action_kind k where k.object = 'case') and r.object_id = :case_id::text
                      or r.operation_id = (select c.operation_id from console.reconciliation_case c where c.case_id = :case_id::bigint)
                      or r.kind in ('resolve_paid', 'resolve_not_paid')
                         and r.withdrawal_id = (select c.withdrawal_id from console.reconciliation_case c where c.case_id = :case_id::bigint)
                      or r.kind = 'undo_arrival' and r.object_id = (
                             select 'arrival-' || p.arrival_id
                               from console.reconciliation_case c join console.payout p on p.payout_id = c.payout_id
                              where c.case_id = :case_id::bigint))
 order by r.created_us desc limit 1
