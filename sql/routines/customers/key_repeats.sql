-- How often an operation's request was repeated under its key, and when last. No row if it never was.
create or replace function tekil.key_repeats(merchant bigint, key text, operation uuid) returns table (times bigint, last_at timestamptz)
    language sql stable rows 1
as $$
    select sum(coalesce((e.facts ->> 'times')::bigint, 1))::bigint, max(e.at)
      from (select k.facts, k.at from tekil.key_event k
             where k.merchant_id = merchant and k.idempotency_key = key collate "C" and k.operation_id = operation
               and k.kind in ('replay', 'duplicate', 'mismatch')) e
    having count(*) > 0
$$;
revoke all on function tekil.key_repeats(bigint, text, uuid) from public;
