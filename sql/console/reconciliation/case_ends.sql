-- Which requests could end an open case, the likeliest first: those of its kind, then those of its payment. They are asked of
-- the functions that will look at them: the code says why one could not as it is asked here, without amount, payment or
-- evidence. A match is taken back by its arrival, the latest one of the case's payout; a match by hand by the case that it ended.
select w.act, w.object_id, console.preview_action(w.act, w.object_id, null, '{}') ->> 'code', w.place
  from console.reconciliation_case c
 cross join lateral (
       select e.act, case e.act when 'undo_arrival' then 'arrival-' || (select p.arrival_id from console.payout p where p.payout_id = c.payout_id)
                                else c.case_id::text end as object_id, e.place
         from unnest(c.ends_by) with ordinality e (act, place)
       union all
       select v.act, c.operation_id::text, v.place
         from (values ('resolve_charged', 'Unknown', 10), ('resolve_authorized', 'Unknown', 10), ('resolve_not_charged', 'Unknown', 11),
                      ('reverse_payment', 'Completed', 12)) v (act, status, place)
        where v.status = c.payment_status and case v.act when 'reverse_payment' then c.kind = 'late_decline'
                                                         else v.act = any (console.fitting_outcomes(c.operation_id)) end
       union all
       select v.act, u.refund_id::text, v.place
         from console.unknown_refund u, (values ('resolve_refunded', 13), ('resolve_not_refunded', 14)) v (act, place)
        where u.operation_id = c.operation_id and u.refund_id::text = c.facts ->> 'refundId'
       union all
       select v.act, u.withdrawal_id::text, v.place
         from console.unknown_withdrawal u, (values ('resolve_paid', 15), ('resolve_not_paid', 16)) v (act, place)
        where u.withdrawal_id = c.withdrawal_id) w
 where c.case_id = :case_id::bigint and c.is_pending
union all
select 'undo_match', c.case_id::text, console.preview_action('undo_match', c.case_id::text, null, '{}') ->> 'code', 1
  from console.reconciliation_case c
 where c.case_id = :case_id::bigint and c.state = 'resolved'
   and exists (select from console.settlement_line l where l.line_id = c.line_id and l.rule = 'by_hand')
 order by place
