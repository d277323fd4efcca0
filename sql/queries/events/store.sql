-- Stores events before they are acknowledged; the same content again is the same row.
-- parameters: provider[] hash[] body[] method[] operation[]
insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at, payment_method, subject_id)
select i.provider, i.hash, tekil.mask_payment_method(i.body), clock_timestamp(), clock_timestamp(), i.method,
       coalesce((select o.payment_id from tekil.operation o where o.operation_id = i.operation limit 1), i.operation)
  from unnest(:provider::bigint[], :hash::bytea[], :body::text[], :method::text[], :operation::uuid[]) i (provider, hash, body, method, operation)
on conflict (provider_id, content_hash) do nothing
