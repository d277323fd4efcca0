-- The rules of accounts, transactions and entries that hold for every login.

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

-- The row rules of tekil.ledger_transaction, called by its CHECK constraint. A change here does not check existing rows again.
create or replace function tekil.check_transaction(kind text, transaction_id uuid, operation_id uuid, reversal_of uuid) returns boolean
    language plpgsql immutable parallel safe
as $$
declare
    broken pg_catalog.text;
begin
    if kind = 'charge' and operation_id = transaction_id and reversal_of is null then
        return true;
    end if;
    broken := case
        when kind not in ('charge', 'funding', 'reversal', 'resolution', 'transfer', 'write_off', 'adjustment', 'chargeback', 'refund_failure',
                          'fee', 'payout', 'debt', 'suspense', 'void', 'withdrawal', 'withdrawal_return', 'conversion', 'rounding', 'financing',
                          'other_traffic', 'bank_entry', 'journal') then 'kind'
        when kind not in ('adjustment', 'chargeback', 'fee', 'debt', 'suspense', 'conversion')
             and (kind in ('charge', 'reversal', 'resolution', 'refund_failure')) <> (operation_id is not null) then 'operation'
        when (kind = 'reversal') <> (reversal_of is not null) or reversal_of <> operation_id or reversal_of = transaction_id then 'reversal'
        when kind in ('charge', 'resolution') and operation_id <> transaction_id then 'single'
    end;
    if broken is not null then
        raise check_violation using message = 'new row for relation "ledger_transaction" violates the rule ' || broken;
    end if;
    return true;
end
$$;
grant execute on function tekil.check_transaction to tekil_engine;

-- Trigger with the rules of an account's row. A CHECK constraint would also run for every change of a balance.
create or replace function tekil.check_account() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    broken constant text := case
        when new.kind not in ('customer', 'merchant', 'system') then 'kind'
        when new.purpose not in ('general', 'collection', 'funding', 'clearing', 'suspense', 'loss', 'fees', 'bank', 'receivable', 'adjustments',
                             'reserve', 'merchant_bank', 'account_settlement', 'other_traffic', 'loans', 'opening', 'paid_out', 'exchange') then 'purpose'
        when (new.kind = 'system') = (new.purpose in ('general', 'collection')) then 'system_purpose'
        when (new.purpose = 'collection') <> (new.collection_of is not null) then 'collection_of'
        when (new.purpose = 'clearing') <> (new.provider_id is not null) then 'provider_id'
        when length(new.owner_name) not between 1 and 200 then 'owner_name'
        when new.normal_side <> tekil.normal_side(new.purpose) then 'normal_side'
        when new.status not in ('open', 'closed') then 'status'
        when new.posting_mode not in ('plain', 'sharded', 'append_only') then 'posting_mode'
        when new.posting_mode <> 'plain' and (new.may_overdraw or new.normal_side <> 'credit') then 'mode_of_account'
        when (new.posting_mode = 'sharded') <> (new.shards is not null) or new.shards not between 2 and 64 then 'shards'
        when new.posting_mode = 'sharded' and (new.available_minor <> 0 or new.reserved_minor <> 0) then 'money_in_shards'
    end;
begin
    if broken is not null then
        raise check_violation using message = 'new row for relation "account" violates the rule ' || broken;
    end if;
    return null;
end
$$;
-- Triggers fire in the order of their names. The capital puts this one before those of the foreign keys, whose errors say less.
create or replace trigger "Account_rules"
    after insert or update of kind, purpose, owner_name, normal_side, may_overdraw, status, collection_of, provider_id, posting_mode, shards
    on tekil.account for each row execute function tekil.check_account();
create or replace trigger money_in_shards after update of available_minor, reserved_minor on tekil.account
    for each row when (new.shards is not null) execute function tekil.check_account();

-- Trigger that refuses a ledger transaction dated in a closed day.
create or replace function tekil.check_transaction_date() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if new.posted_at < (select c.locked_until from tekil.ledger_calendar c where c.only_row) then
        raise exception 'ledger transaction % is dated in a closed day', new.transaction_id using errcode = 'P0001';
    end if;
    return null;
end
$$;
