-- Whether the request $1 is stored.
select exists (select from tekil.idempotency_record r where r.operation_id = $1)
