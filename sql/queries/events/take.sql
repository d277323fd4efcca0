-- Takes events that wait, for half a minute; who dies with one leaves it to the next. The pauses grow with each try.
with due as (
    select e.event_id from tekil.provider_event e
     where e.state = 'waiting' and e.next_at <= clock_timestamp()
     order by e.next_at limit $1 for no key update skip locked)
update tekil.provider_event e
   set tries = e.tries + 1, next_at = clock_timestamp() + least(interval '30 seconds' * 2 ^ least(e.tries, 10), interval '1 hour')
  from due d where e.event_id = d.event_id
returning e.event_id, e.provider_id, e.body, e.payment_method
