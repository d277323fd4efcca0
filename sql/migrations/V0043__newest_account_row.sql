-- Payments keep their speed while another transaction stays open, such as a backup or a settlement import.

-- An account by its id. While an old transaction is open, PostgreSQL keeps every later version of a row, and a lookup with
-- "=" reads them all. This range is scanned backwards and stops at the visible version, which usually lies on the last page.
-- The planner would drop the order after "=". It has no SET clause, so that statements inline it.
-- row_id may be used for an UPDATE only while the row is locked.
create function tekil.account_row(id bigint)
    returns table (row_id tid, account_id bigint, kind text, currency text, status text, is_wallet boolean)
    language sql stable
begin atomic
    select a.ctid, a.account_id, a.kind, a.currency, a.status, a.is_wallet
      from tekil.account a where a.account_id between id and id order by a.account_id desc limit 1;
end;
revoke all on function tekil.account_row(bigint) from public;
grant execute on function tekil.account_row(bigint) to tekil_engine;

-- Merged duplicates would be scanned from the oldest version.
alter index tekil.account_pkey set (deduplicate_items = off);
alter index tekil.account_account_id_currency_key set (deduplicate_items = off);
alter index tekil.account_collection set (deduplicate_items = off);
-- An update that leaves its page reads every version for each unique index. This leaves room for four HOT updates in between.
alter table tekil.account set (fillfactor = 20);

create or replace function tekil.check_entries() returns trigger
    language plpgsql
    set search_path = pg_catalog, pg_temp
as $$
declare
    bad text;
begin
    perform from fresh n group by n.transaction_id
     having sum(n.amount_minor) <> 0 or min(n.currency collate "C") <> max(n.currency collate "C")
         or bool_or((select a.currency from tekil.account_row(n.account_id) a) is distinct from n.currency)
         or (select true from tekil.ledger_transaction t where t.transaction_id = n.transaction_id) is null
         or count(*) <> (select count(*) from tekil.ledger_entry e where e.transaction_id = n.transaction_id);
    if not found then
        return null;
    end if;
    select n.transaction_id into bad from fresh n
     where (select true from tekil.ledger_transaction t where t.transaction_id = n.transaction_id) is null limit 1;
    if found then
        raise exception 'there is no ledger transaction %', bad using errcode = '23503';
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

create or replace function tekil.check_parties() returns trigger
    language plpgsql
    set search_path = pg_catalog, pg_temp
as $$
begin
    if tg_op = 'UPDATE' then
        if tekil.has_parties(new) then
            return null;
        end if;
    elsif not exists (select from fresh n
                       where (select m.merchant_id from tekil.merchant m where m.merchant_id = n.merchant_id) is null
                          or (select v.provider_id from tekil.provider v where v.provider_id = n.provider_id) is null
                          or (select a.currency from tekil.account_row(n.account_id) a) is distinct from n.currency
                          or n.collection_account_id is not null
                             and (select a.currency from tekil.account_row(n.collection_account_id) a)
                                 is distinct from n.currency) then
        return null;
    end if;
    raise exception 'a payment names a merchant, a provider or an account in its currency that is not there' using errcode = '23503';
end
$$;
