-- The row rules of payments and idempotency records, which hold for every login.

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
grant execute on function tekil.check_payment to tekil_engine;

-- Trigger on tekil.payment, in place of foreign keys: its merchant, provider and accounts exist, in its currency.
create or replace function tekil.check_parties() returns trigger
    language plpgsql
    set search_path = pg_catalog, pg_temp
as $$
begin
    if tg_op = 'UPDATE' then
        if tekil.has_parties(new) then
            return null;
        end if;
    elsif not exists (select from fresh n group by n.merchant_id, n.provider_id, n.collection_account_id, n.currency
                      having (select m.merchant_id from tekil.merchant m where m.merchant_id = n.merchant_id) is null
                          or (select v.provider_id from tekil.provider v where v.provider_id = n.provider_id) is null
                          or (select a.currency from tekil.account_row(n.collection_account_id) a) is distinct from n.currency
                          or bool_or((select a.currency from tekil.account_row(n.account_id) a) is distinct from n.currency)) then
        return null;
    end if;
    raise exception 'a payment names a merchant, a provider or an account in its currency that is not there' using errcode = '23503';
end
$$;

-- Whether a payment's merchant, provider and accounts exist, in its currency.
create or replace function tekil.has_parties(paid tekil.payment) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.merchant m where m.merchant_id = paid.merchant_id)
           and exists (select from tekil.provider v where v.provider_id = paid.provider_id)
           and exists (select from tekil.account a where a.account_id = paid.account_id and a.currency = paid.currency)
           and (paid.collection_account_id is null
                or exists (select from tekil.account a where a.account_id = paid.collection_account_id and a.currency = paid.currency));
end
$$;

-- The row rules of tekil.idempotency_record, called by its CHECK constraint. A change here does not check existing rows again.
create or replace function tekil.check_record(idempotency_key text, kind text, request_hash bytea, status text, provider_id bigint,
    customer_id text, payment_type text, invoice_id text, amount_minor bigint, description text, buyer text, lease_epoch bigint,
    response_status smallint, response_body text, completed_at timestamptz, shrunk_at timestamptz) returns boolean
    language plpgsql immutable parallel safe
as $$
declare
    broken constant pg_catalog.text := case
        when length(idempotency_key) not between 1 and 255 then 'idempotency_key'
        when kind not in ('payment', 'refund', 'account', 'authorization', 'checkout', 'capture', 'cancellation', 'withdrawal',
                          'transfer') then 'kind'
        when kind not in ('account', 'transfer') and num_nulls(provider_id, payment_type, invoice_id, amount_minor) > 0 then 'request'
        when length(request_hash) <> 32 then 'request_hash'
        when length(invoice_id) not between 1 and 64 then 'invoice_id'
        when amount_minor <= 0 then 'amount_minor'
        when lease_epoch <= 0 then 'lease_epoch'
        when status not in ('Processing', 'Completed', 'Failed', 'Unknown') then 'status'
        when (status in ('Completed', 'Failed')) <> (completed_at is not null) then 'completed_at'
        when buyer is not null and completed_at is not null then 'buyer'
        when (completed_at is not null and shrunk_at is null) <> (response_status is not null) then 'response_status'
        when response_body is not null and response_status is null then 'response_body'
        when response_body is null and response_status is not null and kind in ('refund', 'account', 'withdrawal', 'transfer') then 'response_body'
        when shrunk_at is not null and (completed_at is null or description is not null or customer_id is not null) then 'tombstone'
    end;
begin
    if broken is not null then
        raise check_violation using message = 'new row for relation "idempotency_record" violates the rule ' || broken;
    end if;
    return true;
end
$$;
grant execute on function tekil.check_record to tekil_engine;

-- Live records and tombstones have a unique index each, and this trigger keeps a key out of both at once. It runs after the insert and
-- with a new snapshot, so it also sees a record that left the live index meanwhile. The caller's retry then finds the tombstone.
create or replace function tekil.check_tombstones() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from fresh f
      where f.shrunk_at is null
        and (select true from tekil.idempotency_record t
              where t.merchant_id = f.merchant_id and t.idempotency_key = f.idempotency_key and t.shrunk_at is not null);
    if found then
        raise serialization_failure using message = 'the idempotency key already has a tombstone';
    end if;
    return null;
end
$$;
