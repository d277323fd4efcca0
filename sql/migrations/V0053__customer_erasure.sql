-- A customer's personal data can be erased. See tekil.erase_customer.

alter table tekil.server_state add column erased_at timestamptz;
comment on column tekil.server_state.erased_at is 'The last erasure of a customer. Responses that were cached before it are not used.';
comment on column tekil.idempotency_record.hash_version is 'Zero if the request hash was erased with its customer''s data.';
