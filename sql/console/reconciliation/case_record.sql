-- One case: what it is about, its payment or withdrawal as it stands here, the line that tells of it, and who works on it.
select c.case_id, c.kind, c.severity, c.state, c.opened_us, c.resolved_us, c.at_risk_minor, c.currency, c.exponent, c.provider,
       c.due_on, c.is_overdue, c.age_days, coalesce(c.operation_id::text, 'withdrawal/' || c.withdrawal_id), c.invoice_id, c.merchant,
       coalesce(c.payment_status, w.status), coalesce(p.amount_minor, w.amount_minor), coalesce(p.currency, w.currency),
       coalesce(p.provider_reference, w.provider_reference), coalesce(p.created_us, w.created_us), d.taken_by,
       coalesce(d.taken_by <> all (array(select a.usename::text from pg_stat_activity a
                                          where a.datname = current_database() and a.usename is not null)), false),
       coalesce(d.is_mine, false), c.is_refund_due, c.withdrawal_reference, console.case_evidence(c.case_id)::text,
       console.revision(null, c.case_id)::text
  from console.reconciliation_case c
  left join console.payment p on p.operation_id = c.operation_id
  left join lateral (select * from console.movement x where x.movement_id = c.withdrawal_id offset 0) w on true
  left join console.desk_item d on d.kind = 'case' and d.object_id = c.case_id::text
 where c.case_id = :case_id::bigint
