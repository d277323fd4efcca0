-- needs: refunds/start_refund refunds/decline_refund storage/key_refusal
-- A merchant's own refund: its key is claimed and the refund started in one transaction, so that a key never stands for
-- nothing. What refuses it otherwise than for too little money leaves an event and burns no key.
-- Outcomes: started | declined (too little: stored under the key) | known (the key's record says more) | forbidden |
-- no_payment | not_completed | exceeds | other | expired or mismatch (the key's record is gone, but a refund has the key) |
-- key_refused (by the storage profile).
create or replace function tekil.start_merchant_refund(merchant_id bigint, idempotency_key text, refund_id uuid,
    operation_id uuid, amount_minor bigint, reason text, hash_version smallint, request_hash bytea, instance uuid)
    returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    key constant text := start_merchant_refund.idempotency_key;
    merchant constant bigint := start_merchant_refund.merchant_id;
    id constant uuid := start_merchant_refund.refund_id;
    moment timestamptz := clock_timestamp();
    fresh int;
    got text;
begin
    select case when exists (select from tekil.idempotency_record k where k.merchant_id = merchant and k.idempotency_key = key)
                then 'known'
                else (select case when (r.operation_id, r.amount_minor, r.reason) is not distinct from
                                       (start_merchant_refund.operation_id, start_merchant_refund.amount_minor,
                                        start_merchant_refund.reason) then 'expired' else 'mismatch' end
                        from tekil.refund r where r.merchant_id = merchant and r.merchant_key = key and not r.key_reused) end
      into got;
    if got is not null then
        return got;
    end if;
    if not exists (select from tekil.merchant m where m.merchant_id = merchant and m.refunds_allowed and not m.disabled) then
        return 'forbidden';
    end if;
    if tekil.key_refusal(key) is not null then
        return 'key_refused';
    end if;
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, kind, hash_version, request_hash,
        status, account_id, provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, description,
        lease_epoch, created_at, expires_at)
    select merchant, key, id, 'refund', start_merchant_refund.hash_version, start_merchant_refund.request_hash, 'Processing',
           p.collection_account_id, p.provider_id, p.payment_type, p.invoice_id, p.invoice_is_number,
           start_merchant_refund.amount_minor, p.currency, start_merchant_refund.reason, 1, moment, moment + m.key_retention
      from tekil.payment p join tekil.merchant m on m.merchant_id = p.merchant_id
     where p.operation_id = start_merchant_refund.operation_id and p.merchant_id = merchant
    on conflict do nothing;
    get diagnostics fresh = row_count;
    if fresh = 0 then
        return case when exists (select from tekil.payment p where p.operation_id = start_merchant_refund.operation_id
                                    and p.merchant_id = merchant) then 'known' else 'no_payment' end;
    end if;
    got := tekil.start_refund(id, start_merchant_refund.operation_id, start_merchant_refund.amount_minor,
               start_merchant_refund.reason, 'merchant ' || merchant, key);
    if got = 'insufficient' then
        perform tekil.decline_refund(id, start_merchant_refund.operation_id, start_merchant_refund.amount_minor,
                    start_merchant_refund.reason, 'merchant ' || merchant, key, instance);
        return 'declined';
    elsif got <> 'started' then
        delete from tekil.idempotency_record r where r.operation_id = id;
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
        values (merchant, key, id, 'refused', instance, jsonb_build_object('code', got));
    end if;
    return got;
end
$$;
revoke all on function tekil.start_merchant_refund(bigint, text, uuid, uuid, bigint, text, smallint, bytea, uuid) from public;
grant execute on function tekil.start_merchant_refund(bigint, text, uuid, uuid, bigint, text, smallint, bytea, uuid)
    to tekil_engine;
