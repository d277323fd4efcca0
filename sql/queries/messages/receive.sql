-- Takes up to $1 messages from the worker's queue. They are delivered again unless they are acknowledged within 5 s.
with due as (
    select q.ctid from tekil.queue_message q where q.state = 'pending' and q.next_at <= now()
     order by q.next_at limit $1::int for no key update skip locked)
update tekil.queue_message q set tries = q.tries + 1, next_at = clock_timestamp() + interval '5 seconds'
  from due d where q.ctid = d.ctid
returning q.message_id, q.body
