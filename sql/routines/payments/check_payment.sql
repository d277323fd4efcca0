-- The row rules of tekil.payment, called by its CHECK constraint. A change here does not check existing rows again.
create or replace function tekil.check_payment(status text, source text, account_id bigint, collection_account_id bigint,
    amount_minor bigint, captured_minor bigint, refund_held_minor bigint, refunded_minor bigint, charged_back_minor bigint,
    decline_code text, failure_code text, unknown_reason text, completed_at timestamptz, stage text, is_compact boolean) returns boolean
    language plpgsql immutable parallel safe
as $$
declare
    broken constant pg_catalog.text := case
        when status not in ('Processing', 'Completed', 'Failed', 'Unknown') then 'status'
        when source not in ('account', 'token', 'top_up') then 'source'
        when account_id = collection_account_id then 'two_accounts'
        when amount_minor <= 0 then 'amount_minor'
        -- More than the amount is a checkout's surcharge for instalments.
        when captured_minor < 1 or captured_minor > amount_minor and (stage, source) is distinct from ('Completed', 'token') then 'captured_minor'
        when least(refund_held_minor, refunded_minor, charged_back_minor) < 0 then 'negative_refund'
        when (status in ('Completed', 'Failed')) <> (completed_at is not null) then 'completed_at'
        when (status = 'Failed') <> (decline_code is not null or failure_code is not null) then 'failure_code'
        when status = 'Unknown' and unknown_reason is null then 'unknown_reason'
        when is_compact and (status not in ('Processing', 'Completed') or stage is not null) then 'is_compact'
    end;
begin
    if broken is not null then
        raise check_violation using message = 'new row for relation "payment" violates the rule ' || broken;
    end if;
    return true;
end
$$;
revoke all on function tekil.check_payment from public;
grant execute on function tekil.check_payment to tekil_engine;
