-- Stores an event before it is answered; the same content again is the same row.
insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at, payment_method)
values ($1, $2::bytea, tekil.mask_payment_method($3), clock_timestamp(), clock_timestamp(), $4)
on conflict (provider_id, content_hash) do nothing
