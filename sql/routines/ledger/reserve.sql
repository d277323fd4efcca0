-- needs: posting/draw_from_shards ledger/fold_account
-- Takes an amount from an account's locked balance, whatever its posting mode: for a reservation where operation_id names
-- one (the caller writes it), else for a debit that the caller posts. False: closed, or too little; nothing has moved then.
create or replace function tekil.reserve(account bigint, operation_id uuid, amount_minor bigint) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    source tekil.account;
    mode text := (select a.posting_mode from tekil.account a where a.account_id = account);
begin
    if mode = 'sharded' then
        select * into source from tekil.account a where a.account_id = account for key share;
    else
        select * into source from tekil.account a where a.account_id = account for no key update;
    end if;
    if source.posting_mode is distinct from mode then
        raise exception 'account % was switched meanwhile', account using errcode = '40001';
    end if;
    if source.status is distinct from 'open' then
        return false;
    end if;
    if mode = 'sharded' then
        return (tekil.draw_from_shards(account, case when operation_id is not null then array[operation_id] end,
                                       array[amount_minor]))[1];
    end if;
    if mode = 'append_only' then
        perform tekil.fold_account(account);
    end if;
    -- A debit-normal account has more by a debit; it may be overdrawn, and is never short.
    update tekil.account a
       set available_minor = a.available_minor - case when a.normal_side = 'debit' and operation_id is null
                                                      then -amount_minor else amount_minor end,
           reserved_minor = a.reserved_minor + case when operation_id is null then 0 else amount_minor end
     where a.account_id = account and (a.may_overdraw or a.available_minor >= amount_minor);
    return found;
end
$$;
revoke all on function tekil.reserve(bigint, uuid, bigint) from public;
grant execute on function tekil.reserve(bigint, uuid, bigint) to tekil_engine;
