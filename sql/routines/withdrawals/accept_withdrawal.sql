-- needs: accounts/account_problem ledger/reserve ledger/system_account operations/close_operations operations/decided_row withdrawals/approval_reason withdrawals/note_withdrawal
-- A withdrawal's accept: reserves its amount, or declines it under its key. One that needs approval gets a request, and its record
-- is not due until that is decided. Returns null, or a refusal: no_account | other_currency | duplicate (first_id has the reference).
-- It runs as the owner, because an engine cannot write requests. Locks: the merchant's withdrawals, the account.
create or replace function tekil.accept_withdrawal(claim tekil.idempotency_record, instance uuid, out refusal text, out first_id uuid)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    moment timestamptz;
    account bigint := claim.account_id;
    reason text;
    is_reserved boolean;
    made tekil.withdrawal;
begin
    perform pg_advisory_xact_lock('tekil.withdrawal'::regclass::oid::int, claim.merchant_id::int);
    moment := clock_timestamp();
    if account is null then
        insert into tekil.account (kind, purpose, collection_of, owner_name, currency, normal_side)
        select 'merchant', 'collection', m.merchant_id, m.name || ' collection', claim.currency, 'credit'
          from tekil.merchant m
         where m.merchant_id = claim.merchant_id
           and not exists (select from tekil.account a where a.collection_of = m.merchant_id and a.currency = claim.currency)
        on conflict do nothing;
        account := (select a.account_id from tekil.account a where a.collection_of = claim.merchant_id and a.currency = claim.currency);
    end if;
    first_id := (select w.withdrawal_id from tekil.withdrawal w
                  where w.merchant_id = claim.merchant_id and w.reference = claim.invoice_id and w.status <> 'Failed');
    refusal := coalesce(tekil.account_problem(claim.merchant_id, account, claim.currency),
                        case when first_id is not null then 'duplicate' end);
    if refusal is not null then
        return;
    end if;

    perform tekil.system_account('clearing', claim.currency, claim.provider_id)
      where not exists (select from tekil.account a
                         where a.kind = 'system' and a.purpose = 'clearing' and (a.currency, a.provider_id) = (claim.currency, claim.provider_id));
    reason := tekil.approval_reason(claim.merchant_id, claim.amount_minor, claim.currency);
    is_reserved := tekil.reserve(account, claim.operation_id, claim.amount_minor);
    reason := case when is_reserved then reason end;
    insert into tekil.withdrawal (withdrawal_id, merchant_id, idempotency_key, reference, account_id, provider_id, amount_minor, currency,
        destination, description, metadata, status, approval, sendable_at, decline_code, created_at, completed_at)
    values (claim.operation_id, claim.merchant_id, claim.idempotency_key, claim.invoice_id, account, claim.provider_id, claim.amount_minor,
            claim.currency, claim.destination, claim.description, claim.metadata, case when is_reserved then 'Processing' else 'Failed' end,
            case when reason is not null then 'pending' end, case when reason is null then claim.created_at end,
            case when not is_reserved then 'insufficient_funds' end, claim.created_at, case when not is_reserved then moment end)
    returning * into made;
    if not is_reserved then
        perform tekil.close_operations(array[tekil.decided_row(made.withdrawal_id, 'Failed', tekil.withdrawal_json(made))], moment);
        perform tekil.note_withdrawal(made, 'Failed', '{"step":"declined","code":"insufficient_funds"}', instance, moment);
        return;
    end if;

    insert into tekil.stored_reservation (operation_id, holder, account_id, amount_minor, currency, status, created_at, expires_at)
    values (made.withdrawal_id, 'withdrawal', account, made.amount_minor, made.currency, 'Active', moment, moment + interval '24 hours');
    perform tekil.note_withdrawal(made, null, jsonb_build_object('step', 'accepted', 'needsApproval', reason), instance, moment);
    if reason is not null then
        perform tekil.request_withdrawal(made, reason);
    end if;
end
$$;
revoke all on function tekil.accept_withdrawal from public;
grant execute on function tekil.accept_withdrawal to tekil_engine;
