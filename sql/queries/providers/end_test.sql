-- Stores the result of a connection test, unless a newer one was requested.
update tekil.provider_test t set result = $3, detail = left($4, 300) where t.provider_id = $1 and t.started_at = $2::timestamptz
