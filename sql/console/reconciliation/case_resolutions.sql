-- The approved requests that acted on a case, or resolved its payment or refund while it was open, oldest first.
select r.request_id::text, r.kind, r.state, r.requested_by, d.approvers, d.at_us, r.reason
  from console.reconciliation_case c
  join console.action_request r
    on r.created_at >= c.opened_at and r.state in ('executing', 'unknown', 'executed', 'failed')
   and (r.object_id = c.case_id::text and r.kind in (select k.kind from console.action_kind k where k.object = 'case')
        or r.kind like 'resolve%' and r.created_us <= c.resolved_us
           and r.request_id in (select q.request_id from console.payment_request q where q.operation_id = c.operation_id))
 cross join lateral (select string_agg(x.decided_by, ', ' order by x.at_us) as approvers, max(x.at_us) as at_us
                       from console.action_decision x where x.request_id = r.request_id and x.decision = 'approve') d
 where c.case_id = :case_id::bigint
 order by d.at_us
