-- needs: operations/claim_keys operations/key_response_of
-- The claim of a request that ends in its own transaction. The outcome is null if the caller now holds the key. Otherwise it is
-- done (this very request, whose commit was in doubt) | replay | mismatch | expired | duplicate | key_refused, whose body is the reason.
create or replace function tekil.claim_at_once(claim tekil.claim_row, instance uuid, out outcome text, out first_id uuid,
    out response_status smallint, out body text)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known tekil.key_response;
begin
    perform tekil.claim_keys(array[claim], instance, '0');
    if found then
        return;
    end if;
    select * into known from tekil.key_response_of(claim.merchant_id, claim.idempotency_key);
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
revoke all on function tekil.claim_at_once from public;
