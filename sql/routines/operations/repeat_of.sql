-- needs: operations/claim_row operations/key_response_of storage/key_refusal operations/earlier_result
-- The outcome of a request that ends in its own transaction, and did not get its key: done (this very request, whose commit was in
-- doubt) | replay | mismatch | expired | duplicate | key_refused, whose body is the reason.
create or replace function tekil.repeat_of(claim tekil.claim_row, out outcome text, out first_id uuid, out response_status smallint, out body text)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known tekil.key_response;
    earlier uuid;
begin
    select * into known from tekil.key_response_of(claim.merchant_id, claim.idempotency_key);
    if known.request_hash is distinct from claim.request_hash then
        earlier := tekil.earlier_result(claim.merchant_id, claim.idempotency_key, claim.kind, claim.payment_id, claim.invoice_id,
                                        claim.payment_type, claim.amount_minor, claim.currency);
    end if;
    if earlier is not null and (known.hash_version = 0 or earlier is distinct from known.operation_id) then
        outcome := 'expired';
        first_id := earlier;
        return;
    end if;
    outcome := case when not found then 'key_refused'
                    when (known.hash_version, known.request_hash) <> (claim.hash_version, claim.request_hash) then 'mismatch'
                    when known.operation_id = claim.operation_id then 'done' else known.on_repeat end;
    first_id := known.operation_id;
    response_status := known.response_status;
    body := case when found then known.response_body else tekil.key_refusal(claim.idempotency_key) end;
    if not found and body is null then
        raise exception 'the key was released meanwhile' using errcode = '40001';
    end if;
end
$$;
revoke all on function tekil.repeat_of from public;
grant execute on function tekil.repeat_of to tekil_engine;
