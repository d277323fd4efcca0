-- needs: ledger/normal_side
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
revoke all on function tekil.check_account from public;
-- Triggers fire in the order of their names. The capital puts this one before those of the foreign keys, whose errors say less.
create or replace trigger "Account_rules"
    after insert or update of kind, purpose, owner_name, normal_side, may_overdraw, status, collection_of, provider_id, posting_mode, shards
    on tekil.account for each row execute function tekil.check_account();
create or replace trigger money_in_shards after update of available_minor, reserved_minor on tekil.account
    for each row when (new.shards is not null) execute function tekil.check_account();
