-- Keeps a refund that nobody holds from being sent during the provider's Retry-After, but not past its send deadline.
update tekil.refund r
   set locked_until = greatest(r.locked_until, least(clock_timestamp() + $2::interval, r.created_at + v.send_deadline))
  from tekil.provider v
 where r.refund_id = $1 and v.provider_id = r.provider_id and r.completed_at is null and r.lease_holder is null
