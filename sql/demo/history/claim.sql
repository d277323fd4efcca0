-- Claims the keys of the planned payments $1 to $2 for the engine $3.
with claimed as (
    update plan p set claimed_at = statement_timestamp() where p.number between $1::int and $2::int returning p.*)
insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status, account_id,
    provider_id, customer_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, lease_holder, locked_until,
    lease_epoch, created_at, expires_at, claim_event, claimed_by)
select c.merchant_id, m.name || '-' || substr(gen_random_uuid()::text, 1, 13), c.operation_id, 1, sha256(uuid_send(c.operation_id)),
       'Processing', c.account_id, c.provider_id, c.customer_id, 'sale', c.invoice_id, c.invoice_id ~ '^[0-9]+$', c.amount_minor,
       c.currency, $3::uuid, c.claimed_at + interval '30 seconds', 1, c.claimed_at, c.claimed_at + m.key_retention,
       nextval('tekil.key_event_event_id_seq'), $3::uuid
  from claimed c join tekil.merchant m on m.merchant_id = c.merchant_id
