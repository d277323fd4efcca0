-- The queued payments among $1 that are no longer Processing, with the stored response of the final ones.
select i.operation_id, r.response_status, r.response_body
  from unnest($1::uuid[]) as i (operation_id)
 cross join lateral (select x.status, x.response_status, x.response_body from tekil.idempotency_record x
                      where x.operation_id = i.operation_id offset 0) r
 where r.status <> 'Processing'
