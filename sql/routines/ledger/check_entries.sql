-- needs: ledger/account_row
-- Trigger on tekil.ledger_entry: one statement inserts all entries of a transaction, they sum to zero in each currency,
-- and they are dated in an open day.
create or replace function tekil.check_entries() returns trigger
    language plpgsql
    set search_path = pg_catalog, pg_temp
as $$
declare
    bad text;
    open_from timestamptz;
begin
    perform from fresh n group by n.transaction_id
     having sum(n.amount_minor) <> 0 or min(n.currency collate "C") <> max(n.currency collate "C")
         or (select least(t.posted_at, min(n.posted_at)) >= (select c.locked_until from tekil.ledger_calendar c where c.only_row)
               from tekil.ledger_transaction t where t.transaction_id = n.transaction_id) is not true
         or count(*) <> (select count(*) from tekil.ledger_entry e where e.transaction_id = n.transaction_id)
     union all
    select from (select distinct account_id, currency from fresh offset 0) n
     where (select a.currency from tekil.account_row(n.account_id) a) is distinct from n.currency;
    if not found then
        return null;
    end if;
    open_from := (select c.locked_until from tekil.ledger_calendar c where c.only_row);
    select n.transaction_id into bad from fresh n
     where (select true from tekil.ledger_transaction t where t.transaction_id = n.transaction_id) is null limit 1;
    if found then
        raise exception 'there is no ledger transaction %', bad using errcode = '23503';
    end if;
    select n.transaction_id into bad from fresh n
     where least(n.posted_at, (select t.posted_at from tekil.ledger_transaction t where t.transaction_id = n.transaction_id)) < open_from limit 1;
    if found then
        raise exception 'ledger transaction % is dated in a closed day', bad using errcode = 'P0001';
    end if;
    select n.account_id into bad from fresh n
     where (select a.currency from tekil.account_row(n.account_id) a) is distinct from n.currency limit 1;
    if found then
        raise exception 'there is no account % in the currency of this entry', bad using errcode = '23503';
    end if;
    select n.transaction_id into bad from fresh n
     group by n.transaction_id, n.currency having sum(n.amount_minor) <> 0 limit 1;
    if found then
        raise exception 'ledger transaction % does not balance', bad using errcode = 'P0001';
    end if;
    select n.transaction_id into bad
      from (select transaction_id, count(*) as lines from fresh group by transaction_id) n
     where n.lines <> (select count(*) from tekil.ledger_entry e where e.transaction_id = n.transaction_id) limit 1;
    if found then
        raise exception 'ledger transaction % already has its entries', bad using errcode = 'P0001';
    end if;
    return null;
end
$$;
revoke all on function tekil.check_entries() from public;
