-- Disables the endpoint of the merchant $1, which returned 410, unless it was set or enabled since its revision $2.
-- Returns the merchant's name if that changed it.
update tekil.webhook_endpoint e set disabled_at = clock_timestamp()
  from tekil.merchant m
 where e.merchant_id = $1 and e.revision = $2 and e.disabled_at is null and m.merchant_id = e.merchant_id
returning m.name
