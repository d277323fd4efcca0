-- Claims keys for new requests: stores the typed request of each key that nobody has and that may be executed.
-- Nothing is claimed for the providers in $17: this engine takes on no new work for them at present.
-- A token payment ($18) has no payer. $21 lists, for each request, the provider kinds that cannot take it.
-- offset 0: what a request needs is looked up by key for each, however small the tables looked when this was planned.
-- The conflict has no target, because under the time profile each partition has its own primary key.
-- Rows that do not come back belong to somebody else or may not be executed: payments.read_back says which.
with input as (
    select * from unnest($1::bigint[], $2::text[], $3::uuid[], $4::bytea[], $5::bigint[], $6::text[], $7::text[],
                         $8::text[], $9::text[], $10::boolean[], $11::bigint[], $12::text[], $13::text[],
                         $18::text[], $19::text[], $20::bigint[], $21::text[])
        as i (merchant_id, idempotency_key, operation_id, request_hash, account_id, provider_name, customer_id,
              payment_type, invoice_id, invoice_is_number, amount_minor, currency, description,
              payment_method, buyer, credit_account_id, refusing_kinds))
insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status,
    account_id, provider_id, customer_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency,
    description, lease_holder, locked_until, lease_epoch, created_at, expires_at, payment_method, buyer, credit_account_id,
    claim_event, claimed_by)
select i.merchant_id, i.idempotency_key, i.operation_id, $14::smallint, i.request_hash, 'Processing',
       case when i.payment_method is null then a.account_id end, v.provider_id, i.customer_id, i.payment_type, i.invoice_id,
       i.invoice_is_number, i.amount_minor, i.currency, i.description, $15::uuid, t.moment + $16::interval, 1, t.moment,
       t.moment + m.key_retention, i.payment_method, i.buyer, i.credit_account_id, nextval('tekil.key_event_event_id_seq'), $15::uuid
  from input i
  cross join (select clock_timestamp() as moment) t
  cross join lateral (select * from tekil.merchant x where x.merchant_id = i.merchant_id and not x.disabled offset 0) m
  cross join lateral (
       select case when i.payment_method is null then coalesce(i.account_id, m.default_account_id)
                   else i.credit_account_id end as account_id) w
  left join lateral (
       select x.account_id, x.is_wallet
         from tekil.merchant_account g cross join lateral tekil.account_row(g.account_id) x
        where g.merchant_id = i.merchant_id and g.account_id = w.account_id
          and x.kind <> 'system' and x.status = 'open' and x.currency = i.currency offset 0) a on true
  cross join lateral (select x.exponent from tekil.currency x where x.code = i.currency offset 0) c
  cross join lateral (
       select x.provider_id, x.kind from tekil.provider x
        where not x.disabled and x.provider_id = case when i.provider_name is null then m.default_provider_id
            else (select n.provider_id from tekil.provider n where n.name = i.provider_name) end offset 0) v
 where (m.amount_limit is null or i.amount_minor <= m.amount_limit * 10::numeric ^ c.exponent)
   and v.provider_id <> all ($17::bigint[])
   and case when v.provider_id = m.default_provider_id or v.kind = 'internal' then true
            else tekil.may_use_provider(i.merchant_id, v.provider_id) end
   and case when (select s.key_profile = 'time' or isfinite(s.keys_dropped_before) from tekil.storage s)
            then tekil.key_refusal(i.idempotency_key) is null else true end
   and a.account_id is not distinct from w.account_id
   and (v.kind = any (string_to_array(i.refusing_kinds, ','))) is not true
   and (i.payment_method is not null or not a.is_wallet or v.kind = 'internal')
 order by i.merchant_id, i.idempotency_key collate "C"
on conflict do nothing
returning operation_id, provider_id
