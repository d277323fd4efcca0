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
revoke all on function tekil.check_record from public;
grant execute on function tekil.check_record to tekil_engine;
