-- needs: operations/key_response
-- tekil.key_response by key, in the same way as tekil.key_record.
create or replace function tekil.key_response_of(merchant bigint, key text) returns setof tekil.key_response
    language sql stable
begin atomic
    select * from tekil.key_response r where r.merchant_id = merchant and r.idempotency_key = key and r.shrunk_at is null
    union all
    select * from tekil.key_response r where r.merchant_id = merchant and r.idempotency_key = key and r.shrunk_at is not null
    limit 1;
end;
revoke all on function tekil.key_response_of from public;
grant execute on function tekil.key_response_of to tekil_engine;
