-- Whether a key that expired more than $1 ago still waits for the purge.
select exists (select from tekil.idempotency_record r
                where r.status in ('Completed', 'Failed') and r.expires_at < now() - $1::interval)
