-- What the ledger says that the provider has paid for a withdrawal, after returns and corrections.
-- The subqueries fix the order: a join may start at the clearing account, and read all its entries.
create or replace function tekil.withdrawn_minor(id uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce(sum(e.amount_minor), 0) from tekil.ledger_entry e
             where e.transaction_id = any (array(select p.transaction_id from tekil.withdrawal_posting p where p.withdrawal_id = id))
               and (select a.purpose from tekil.account a where a.account_id = e.account_id) = 'clearing');
end
$$;
revoke all on function tekil.withdrawn_minor from public;
grant execute on function tekil.withdrawn_minor to tekil_engine;
