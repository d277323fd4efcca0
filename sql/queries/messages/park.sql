-- Parks a message that the worker cannot process, where operators can see and retry it.
insert into tekil.queue_message (message_id, operation_id, body, state, tries, next_at, last_error, created_at)
values ($1, $2::uuid, $3, 'parked', 1, clock_timestamp(), $4, clock_timestamp())
on conflict (message_id) do update set state = 'parked', next_at = excluded.next_at, last_error = excluded.last_error
