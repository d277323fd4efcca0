-- Stores why a step failed. The retry waits for as long as the fetch has been failing, from a minute to its interval, and for the
-- provider's Retry-After ($5). The day starts again after an unexpected response, since the provider may not know the page any more.
update tekil.settlement_fetch f
   set lease = null, leased_until = null, error_cause = $3, error_detail = $4, failed_at = clock_timestamp(),
       failing_since = coalesce(f.failing_since, clock_timestamp()), page = case when $3::text = 'unexpected' then '' else f.page end,
       next_at = clock_timestamp() + greatest(least(greatest(clock_timestamp() - f.failing_since, '1 minute'), f.every, '1 hour'),
                                              $5::bigint * interval '1 second')
 where f.provider_id = $1 and f.lease = $2
