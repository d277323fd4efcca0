-- Stores events before they are acknowledged; the same content again is the same row.
-- parameters: provider[] hash[] body[] method[]
insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at, payment_method)
select i.provider, i.hash, tekil.mask_payment_method(i.body), clock_timestamp(), clock_timestamp(), i.method
  from unnest(:provider::bigint[], :hash::bytea[], :body::text[], :method::text[]) i (provider, hash, body, method)
on conflict (provider_id, content_hash) do nothing
