-- needs: accounts/account_problem ledger/post_transfer operations/claim_at_once operations/close_operations operations/decided_row operations/drop_claims transfers/transfer_json
-- A merchant's transfer: claims the key, moves the money and stores the response, in one transaction. Too little money is a Failed
-- transfer under its key. Outcomes are those of tekil.claim_at_once, and these, which leave the key free: reference_used (first_id
-- is that transfer's), no_account | other_currency, whose body is the request's member, or above_limit: the merchant's limit for one
-- payment also holds here, unless its own collection account pays.
-- Locks: key, reference, accounts in their order.
create or replace function tekil.make_transfer(merchant bigint, key text, id uuid, version smallint, hash bytea, reference text,
    source bigint, target bigint, amount_minor bigint, currency text, description text, metadata text, instance uuid,
    out outcome text, out first_id uuid, out response_status smallint, out body text)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    moment constant timestamptz := clock_timestamp();
    made tekil.merchant_transfer;
begin
    select * into outcome, first_id, response_status, body
      from tekil.claim_at_once(row (merchant, key, id, 'transfer', null, version, hash, source, null, null, null, reference, false,
               amount_minor, currency, null, null, null, target, null, null, null)::tekil.claim_row, instance);
    if outcome is not null then
        return;
    end if;
    select x.problem, x.member into outcome, body
      from (values (tekil.account_problem(merchant, source, currency), 'fromAccountId'),
                   (tekil.account_problem(merchant, target, currency), 'toAccountId')) x (problem, member)
     where x.problem is not null order by x.problem, x.member limit 1;
    outcome := coalesce(outcome, (
        select 'above_limit' from tekil.merchant m, tekil.currency c, tekil.account a
         where m.merchant_id = merchant and c.code = currency and a.account_id = source and a.collection_of is distinct from merchant
           and amount_minor > m.amount_limit * 10::numeric ^ c.exponent));
    if outcome is null then
        insert into tekil.merchant_transfer
        values (id, merchant, key, reference, source, target, amount_minor, currency, description, metadata, 'Completed', moment)
        on conflict do nothing returning * into made;
        if not found then
            outcome := 'reference_used';
            first_id := (select t.transfer_id from tekil.merchant_transfer t
                          where t.merchant_id = merchant and t.reference = reference and t.status = 'Completed');
        end if;
    end if;
    if outcome is not null then
        perform tekil.drop_claims(array[id], array[jsonb_strip_nulls(jsonb_build_object('firstOperationId', first_id,
            'code', replace(outcome, 'reference_used', 'duplicate-operation')))], instance, moment);
        return;
    end if;

    begin
        if tekil.post_transfer(id, 'transfer', source, target, amount_minor, 'merchant ' || merchant) <> 'done' then
            raise exception using errcode = 'TK002', message = 'too little'; -- rolls the ledger transaction back
        end if;
    exception when sqlstate 'TK002' then
        made.status := 'Failed';
    end;
    -- Dated after the wait for its accounts, so that it does not commit behind a list's cursor.
    update tekil.merchant_transfer t set status = made.status, created_at = clock_timestamp() where t.transfer_id = id returning * into made;
    outcome := 'done';
    first_id := id;
    response_status := case made.status when 'Completed' then 201 else 402 end;
    body := tekil.transfer_json(made);
    perform tekil.close_operations(array[tekil.decided_row(id, made.status, body)], moment);
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    values (merchant, key, id, 'transfer', instance, jsonb_build_object('status', made.status, 'amountMinor', amount_minor),
            clock_timestamp()); -- after the claim
end
$$;
revoke all on function tekil.make_transfer from public;
grant execute on function tekil.make_transfer to tekil_engine;
