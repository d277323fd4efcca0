-- needs: holds/short_account ledger/begin_command ledger/gather_account ledger/system_account audit/write_audit ledger/has_open_stages
-- Closes an account, once for each client id. It must be empty, with nothing reserved and no refund on its way; what is
-- credited to it later goes to suspense, which exists from now on. A closed account pays nothing.
-- Outcomes: done | repeated | other | no_account (unknown, or a system account) | closed (before) | not_empty | reserved |
-- open_refund | owes | open_stages.
create or replace function tekil.close_account(command_id uuid, account bigint, made_by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    held tekil.account;
    claimed text;
    problem text;
begin
    perform from tekil.account a where a.account_id = account and a.kind <> 'system' for update;
    if not found then
        return 'no_account';
    end if;
    begin
        claimed := tekil.begin_command(command_id, 'account.close', jsonb_build_object('account', account), made_by);
        if claimed <> 'new' then
            return claimed;
        end if;
        perform tekil.gather_account(account);
        select * into held from tekil.account a where a.account_id = account;
        problem := case when held.status = 'closed' then 'closed'
                        when held.reserved_minor <> 0 then 'reserved'
                        when held.available_minor <> 0 then 'not_empty'
                        when exists (select from tekil.short_account d where d.account_id = account) then 'owes'
                        when exists (select from tekil.refund r join tekil.payment p on p.operation_id = r.operation_id
                                      where r.status in ('Processing', 'Unknown') and account in (p.account_id, r.account_id))
                        then 'open_refund'
                        when tekil.has_open_stages(account) then 'open_stages' end;
        if problem is not null then
            raise exception using errcode = 'TK003', message = problem; -- takes the claim and the gathering back
        end if;
    exception when sqlstate 'TK003' then
        return problem;
    end;
    perform tekil.system_account('suspense', held.currency, null);
    update tekil.account a set status = 'closed', closed_at = clock_timestamp() where a.account_id = account;
    perform tekil.write_audit('owner', null, made_by, 'account.close', account::text, command_id, '{}')
      where not exists (select from tekil.action_request q where q.request_id = command_id); -- a request has its own row
    return 'done';
end
$$;
revoke all on function tekil.close_account(uuid, bigint, text) from public;
