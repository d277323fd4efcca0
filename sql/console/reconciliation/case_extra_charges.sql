-- The extra charges that a case reports, with the columns of payments/extra_charges.sql.
select x.case_id, x.reference, x.amount_minor, x.currency, x.exponent, x.status
  from console.reconciliation_case c join console.extra_charges(c.operation_id) x on x.case_id = c.case_id
 where c.case_id = :case_id::bigint
