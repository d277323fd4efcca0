-- The operations because of which a key was last refused, one for each merchant: they already had its invoice or reference.
create or replace function tekil.refused_for(key text) returns setof uuid
    language sql stable
begin atomic
    select k.first
      from tekil.merchant m
     cross join lateral (select (e.facts ->> 'firstOperationId')::uuid as first from tekil.key_event e
                          where e.merchant_id = m.merchant_id and e.idempotency_key = key and e.kind = 'refused'
                          order by e.event_id desc limit 1) k
     where k.first is not null;
end;
revoke all on function tekil.refused_for from public;
