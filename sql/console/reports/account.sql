-- The account of a statement. The columns are the first ones of the trial balance.
select a.account_id, a.kind, a.owner_name, a.purpose, a.provider, a.currency
  from console.account a where a.account_id = :account_id::bigint
