-- The merchants whose API keys hash to these values, and whether each key is read-only. A rotated key counts until its overlap ends.
select m.api_key_hash, m.merchant_id, m.name, m.disabled, coalesce(m.rate_per_second, 0), false
  from tekil.merchant m where m.api_key_hash = any ($1::bytea[])
union all
select k.api_key_hash, m.merchant_id, m.name, m.disabled, coalesce(m.rate_per_second, 0), false
  from tekil.merchant_old_key k join tekil.merchant m on m.merchant_id = k.merchant_id
 where k.api_key_hash = any ($1::bytea[]) and k.expires_at > clock_timestamp()
union all
select k.api_key_hash, m.merchant_id, m.name, m.disabled, coalesce(m.rate_per_second, 0), true
  from tekil.merchant_read_key k join tekil.merchant m on m.merchant_id = k.merchant_id
 where k.api_key_hash = any ($1::bytea[]) and (k.expires_at > clock_timestamp()) is not false
