-- The ledger entries of a transfer or withdrawal, with the columns of payments/entries.sql.
select e.kind, e.account_id, e.owner_name, e.amount_minor, e.currency, e.exponent
  from console.movement_posting t
 cross join lateral (select * from console.ledger_entry x where x.transaction_id = t.transaction_id offset 0) e
 where t.movement_id = :operation_id::uuid
 order by e.posted_us, e.transaction_id, e.line
