-- Makes every live key expire now.
update tekil.idempotency_record set expires_at = now() where shrunk_at is null
