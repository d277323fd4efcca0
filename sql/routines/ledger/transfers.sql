-- Postings between two accounts that no payment causes. Each takes effect once for its id.

-- Posts one transfer, once for each id: done | repeated | other (the id was used for something else) | insufficient.
create or replace function tekil.post_transfer(transaction_id uuid, kind text, source bigint, target bigint,
    amount_minor bigint, posted_by text, payment uuid default null) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    currency constant text := (select a.currency from tekil.account a where a.account_id = source);
    effects constant tekil.effect_row[] := array[row (transaction_id, 'entry', 1, source, -amount_minor, currency, null),
                                                 row (transaction_id, 'entry', 2, target, amount_minor, currency, null)];
    apart constant bigint[] := tekil.lock_for_posting(effects); -- a concurrent repeat waits here, or for the shards
begin
    perform from tekil.account_shard s where s.account_id = any (apart) and cardinality(apart) = 2
      order by s.account_id, s.shard for no key update;
    return coalesce(tekil.transfer_told(transaction_id, kind, source, target, amount_minor),
        case tekil.post(array[row (transaction_id, kind, payment, null, posted_by)::tekil.transaction_row], effects, clock_timestamp(), true)
            when '{}' then 'done' else 'insufficient' end);
end
$$;

-- Whether a transaction's id has moved money before: repeated (just this), other (something else), null (not used).
create or replace function tekil.transfer_told(transaction_id uuid, kind text, source bigint, target bigint,
    amount_minor bigint) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select case when t.kind = transfer_told.kind
                         and (select array_agg(e.account_id || ' ' || e.amount_minor order by e.line) from tekil.ledger_entry e
                               where e.transaction_id = t.transaction_id)
                             = array[source || ' ' || -transfer_told.amount_minor, target || ' ' || transfer_told.amount_minor]
                        then 'repeated' else 'other' end
              from tekil.ledger_transaction t where t.transaction_id = transfer_told.transaction_id);
end
$$;

-- Moves money from one account to another of its currency, once for each transaction id; the owner's command, audited.
-- Outcomes: done | repeated (the same again: nothing moves) | other (the id was used for something else) | no_account |
-- same_account | currency | closed | insufficient. Of a kind other than funding no system account takes part.
create or replace function tekil.transfer(transaction_id uuid, kind text, source bigint, target bigint, amount_minor bigint,
    posted_by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    giver tekil.account;
    taker tekil.account;
    told text := tekil.transfer_told(transaction_id, kind, source, target, amount_minor);
begin
    if told is not null then
        return told;
    end if;
    select * into giver from tekil.account a where a.account_id = source and (a.kind <> 'system' or transfer.kind = 'funding');
    select * into taker from tekil.account a where a.account_id = target and a.kind <> 'system';
    if giver.account_id is null or taker.account_id is null then
        return 'no_account';
    elsif source = target then
        return 'same_account';
    elsif giver.currency <> taker.currency then
        return 'currency';
    elsif 'closed' in (giver.status, taker.status) then
        return 'closed';
    end if;
    told := tekil.post_transfer(transaction_id, kind, source, target, amount_minor, posted_by);
    if told <> 'done' then
        return told;
    end if;
    perform tekil.write_audit('owner', null, posted_by, case kind when 'funding' then 'account.credit' else 'account.move' end,
        target::text, transaction_id,
        jsonb_build_object('from', source, 'amountMinor', amount_minor, 'currency', giver.currency));
    return 'done';
end
$$;

-- Credits an account from funding, once for each client id. Outcomes: done | repeated (the same again: nothing moves)
-- | other (the id was used for something else) | no_account | closed.
create or replace function tekil.fund_account(transaction_id uuid, account_id bigint, amount_minor bigint, posted_by text)
    returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    target tekil.account;
begin
    select * into target from tekil.account a where a.account_id = fund_account.account_id and a.kind <> 'system';
    if not found then
        return 'no_account';
    end if;
    return tekil.transfer(fund_account.transaction_id, 'funding', tekil.system_account('funding', target.currency, null),
                          target.account_id, fund_account.amount_minor, fund_account.posted_by);
end
$$;

-- Claims a command's client id: new | repeated (the same command) | other (the id was used for something else). Waits for
-- whoever is at the same id; what is refused afterwards must be taken back with its transaction or block.
create or replace function tekil.begin_command(command_id uuid, kind text, content jsonb, made_by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.admin_command (command_id, kind, content, made_by, at)
    values (begin_command.command_id, begin_command.kind, begin_command.content, begin_command.made_by, clock_timestamp())
    on conflict do nothing;
    if found then
        return 'new';
    end if;
    -- A new statement: the row that was waited for is not in the insert's own snapshot.
    return (select case when (c.kind, c.content) = (begin_command.kind, begin_command.content) then 'repeated' else 'other' end
              from tekil.admin_command c where c.command_id = begin_command.command_id);
end
$$;
