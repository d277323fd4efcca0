-- The accounts of the demo's $1 customers, each with its index. See sql/demo/customers/open.sql.
select e.account_id, e.currency, i.index
  from generate_series(0, $1::bigint - 1) i (index)
  join tekil.ledger_entry e on e.transaction_id = md5('demo customer ' || i.index)::uuid and e.amount_minor > 0 order by i.index
