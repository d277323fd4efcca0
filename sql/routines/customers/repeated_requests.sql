-- The requests that a payment absorbed without charging: repeats of its key, and other keys that were refused for its invoice.
create or replace function tekil.repeated_requests(paid tekil.payment)
    returns table (idempotency_key text, is_other_key boolean, times bigint, last_at timestamptz)
    language sql stable rows 1
as $$
    select e.idempotency_key collate "default", e.kind = 'refused', sum(coalesce((e.facts ->> 'times')::bigint, 1))::bigint, max(e.at)
      from ((select k.idempotency_key, k.kind, k.facts, k.at from tekil.key_event k
              where k.merchant_id = paid.merchant_id and k.idempotency_key = paid.idempotency_key and k.operation_id = paid.operation_id
                and k.kind in ('replay', 'duplicate', 'mismatch'))
            union all
            (select k.idempotency_key, k.kind, k.facts, k.at from tekil.key_event k
              where k.kind = 'refused' and k.facts ->> 'firstOperationId' = paid.operation_id::text limit 500)) e
     group by 1, 2
$$;
revoke all on function tekil.repeated_requests(tekil.payment) from public;
