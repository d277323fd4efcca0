-- One case: what it is about, its payment as it stands here, the line that tells of it, and who works on it.
select c.case_id, c.kind, c.severity, c.state, c.opened_us, c.resolved_us, c.at_risk_minor, c.currency, c.exponent, c.provider,
       c.due_on, c.is_overdue, c.age_days, c.operation_id::text, c.invoice_id, c.merchant, c.payment_status, p.amount_minor,
       p.currency, p.provider_reference, p.created_us, d.taken_by,
       coalesce(d.taken_by <> all (array(select a.usename::text from pg_stat_activity a
                                          where a.datname = current_database() and a.usename is not null)), false),
       coalesce(d.is_mine, false), c.is_refund_due
  from console.reconciliation_case c
  left join console.payment p on p.operation_id = c.operation_id
  left join console.desk_item d on d.kind = 'case' and d.object_id = c.case_id::text
 where c.case_id = :case_id::bigint
