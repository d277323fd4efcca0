-- A record's ledger entries. The last column marks its own posting, as opposed to later refunds, returns and adjustments.
select e.kind, e.account_id, e.owner_name, e.amount_minor, e.currency, e.exponent, e.transaction_id = :operation_id::uuid
  from console.record_transactions(:operation_id::uuid) t (id)
 cross join lateral (select * from console.ledger_entry x where x.transaction_id = t.id offset 0) e
 order by e.posted_us, e.transaction_id, e.line
