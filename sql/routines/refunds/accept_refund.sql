-- needs: refunds/start_refund operations/close_operations operations/decided_row
-- A refund's accept. Too little on the collection account declines a merchant's refund under its key. Returns null, or a
-- refusal of tekil.start_refund. An operator's refund comes here only when it is written again after lost commits.
create or replace function tekil.accept_refund(claim tekil.idempotency_record, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    key constant text := nullif(claim.idempotency_key, tekil.internal_key(claim.operation_id));
    requester constant text := case when key is null then 'restore' else 'merchant ' || claim.merchant_id end;
    moment constant timestamptz := clock_timestamp();
    outcome text;
    declined tekil.refund;
begin
    if exists (select from tekil.payment p where p.operation_id = claim.payment_id and p.collection_account_id <> claim.account_id) then
        return 'request_lost'; -- the refund of an extra charge, whose posting needs its approval
    end if;
    outcome := tekil.start_refund(claim.operation_id, claim.payment_id, claim.amount_minor, claim.description, requester, key);
    if outcome <> 'insufficient' or key is null then
        return nullif(outcome, 'started');
    end if;
    insert into tekil.refund (refund_id, operation_id, merchant_id, merchant_key, provider_id, account_id, amount_minor, currency,
        reason, requested_by, status, decline_code, created_at, updated_at, completed_at, metadata)
    values (claim.operation_id, claim.payment_id, claim.merchant_id, key, claim.provider_id, claim.account_id, claim.amount_minor,
            claim.currency, claim.description, requester, 'Failed', 'insufficient_funds', moment, moment, moment, claim.metadata)
    returning * into declined;
    insert into tekil.refund_state_change (refund_id, version, from_status, to_status, cause, instance_id, at)
    values (declined.refund_id, 1, 'Processing', 'Failed', 'insufficient_funds', instance, moment);
    perform tekil.close_operations(array[tekil.decided_row(declined.refund_id, 'Failed', tekil.refund_json(declined))], moment);
    perform tekil.tell_refund(declined, instance, '{"step":"declined","code":"insufficient_funds"}', moment);
    return null;
end
$$;
revoke all on function tekil.accept_refund from public;
grant execute on function tekil.accept_refund to tekil_engine;
