-- Sets or clears ($3) the last error of the endpoint of the merchant $1, unless it was set or enabled since its revision $2.
-- Returns the merchant's name if that changed it.
update tekil.webhook_endpoint e
   set last_error = $3::text, failing_since = case when $3 is not null then coalesce(e.failing_since, clock_timestamp()) end
  from tekil.merchant m
 where e.merchant_id = $1 and e.revision = $2 and e.last_error is distinct from $3 and m.merchant_id = e.merchant_id
returning m.name
