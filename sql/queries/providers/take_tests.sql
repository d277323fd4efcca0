-- Takes the connection tests that were requested, and those whose engine ended without a result.
update tekil.provider_test t set started_at = clock_timestamp()
 where t.result is null and (t.started_at is null or t.started_at < clock_timestamp() - interval '5 minutes')
returning t.provider_id, t.started_at::text
