-- What the ledger says that the provider has paid for a withdrawal, after returns and corrections.
create or replace function tekil.withdrawn_minor(id uuid) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(sum(e.amount_minor), 0)::bigint
      from tekil.withdrawal_posting p
      join tekil.ledger_entry e on e.transaction_id = p.transaction_id
      join tekil.account a on a.account_id = e.account_id and a.purpose = 'clearing'
     where p.withdrawal_id = id
$$;
revoke all on function tekil.withdrawn_minor from public;
grant execute on function tekil.withdrawn_minor to tekil_engine;
