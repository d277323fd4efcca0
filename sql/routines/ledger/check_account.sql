-- The rules of an account's row, behind its CHECK constraint.
create or replace function tekil.check_account(kind text, purpose text, owner_name text, normal_side text, may_overdraw boolean, status text,
    has_money boolean, collection_of bigint, provider_id bigint, posting_mode text, shards smallint) returns boolean
    language plpgsql immutable parallel safe
as $$
declare
    broken constant pg_catalog.text := case
        when kind not in ('customer', 'merchant', 'system') then 'kind'
        when purpose not in ('general', 'collection', 'funding', 'clearing', 'suspense', 'loss', 'fees', 'bank', 'receivable', 'adjustments',
                             'reserve') then 'purpose'
        when (kind = 'system') = (purpose in ('general', 'collection')) then 'system_purpose'
        when (purpose = 'collection') <> (collection_of is not null) then 'collection_of'
        when (purpose = 'clearing') <> (provider_id is not null) then 'provider_id'
        when length(owner_name) not between 1 and 200 then 'owner_name'
        when normal_side <> case when purpose in ('funding', 'clearing', 'loss', 'fees', 'bank', 'receivable', 'adjustments', 'reserve')
                                 then 'debit' else 'credit' end then 'normal_side'
        when status not in ('open', 'closed') then 'status'
        when posting_mode not in ('plain', 'sharded', 'append_only') then 'posting_mode'
        when posting_mode <> 'plain' and (may_overdraw or normal_side <> 'credit') then 'mode_of_account'
        when (posting_mode = 'sharded') <> (shards is not null) or shards not between 2 and 64 then 'shards'
        when posting_mode = 'sharded' and has_money then 'money_in_shards'
    end;
begin
    if broken is not null then
        raise check_violation using message = 'new row for relation "account" violates the rule ' || broken;
    end if;
    return true;
end
$$;
revoke all on function tekil.check_account from public;
grant execute on function tekil.check_account to tekil_engine;
