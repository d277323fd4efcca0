-- needs: ledger/active_reservation ledger/begin_command ledger/gather_account audit/write_audit
-- Switches how an account is posted to, once for each client id, while it is used: nobody posts to it meanwhile, and not a
-- cent moves. Sharded: what is available is spread evenly, what is reserved stands on the first shard.
-- Outcomes: done | repeated | other | no_account (unknown, or a system account) | closed.
create or replace function tekil.set_posting_mode(command_id uuid, account bigint, mode text, shards smallint, made_by text)
    returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    held tekil.account;
    claimed text;
    content jsonb;
begin
    select * into held from tekil.account a where a.account_id = account and a.kind <> 'system' for update;
    if not found then
        return 'no_account';
    end if;
    content := jsonb_build_object('account', account, 'mode', mode, 'shards', shards);
    if held.status = 'closed' and not exists (select from tekil.admin_command c where c.command_id = set_posting_mode.command_id) then
        return 'closed';
    end if;
    claimed := tekil.begin_command(command_id, 'account.mode', content, made_by);
    if claimed <> 'new' then
        return claimed;
    end if;
    perform tekil.gather_account(account);
    select * into held from tekil.account a where a.account_id = account;
    if mode = 'sharded' then
        insert into tekil.account_shard (account_id, shard, available_minor, reserved_minor)
        select account, s, held.available_minor / shards + case when s < held.available_minor % shards then 1 else 0 end,
               case s when 0 then held.reserved_minor else 0 end
          from generate_series(0, shards - 1) s;
        insert into tekil.reservation_leg (operation_id, shard, amount_minor)
        select r.operation_id, 0, r.amount_minor from tekil.active_reservation r where r.account_id = account;
        update tekil.account a set posting_mode = 'sharded', shards = set_posting_mode.shards, available_minor = 0,
               reserved_minor = 0 where a.account_id = account;
    else
        update tekil.account a set posting_mode = mode where a.account_id = account;
    end if;
    perform tekil.write_audit('owner', null, made_by, 'account.mode', account::text, command_id,
        jsonb_strip_nulls(jsonb_build_object('mode', mode, 'shards', shards)));
    return 'done';
end
$$;
revoke all on function tekil.set_posting_mode(uuid, bigint, text, smallint, text) from public;
