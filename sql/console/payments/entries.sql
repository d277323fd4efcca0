-- A payment's ledger entries: first those of its charge, then those of its refunds, adjustments and chargebacks.
select e.kind, e.account_id, e.owner_name, e.amount_minor, e.currency, e.exponent, e.transaction_id = e.operation_id
  from console.payment_transactions(:operation_id::uuid) t (id)
 cross join lateral (select * from console.ledger_entry x where x.transaction_id = t.id offset 0) e
 order by e.posted_us, e.transaction_id, e.line
