-- Leases due events for half a minute, and twice as long with each try. An event waits for the earlier ones of its payment, unless
-- those have failed seven times, which takes about an hour. "+ 0" keeps the primary key out of that lookup.
with due as (
    select e.event_id from tekil.provider_event e
     where e.state = 'waiting' and e.next_at <= clock_timestamp()
       and not exists (select from tekil.provider_event x
                        where x.subject_id = e.subject_id and x.ended_at is null and x.event_id + 0 < e.event_id and x.tries <= 7 offset 0)
     order by e.next_at limit $1 for no key update skip locked)
update tekil.provider_event e
   set tries = e.tries + 1, next_at = clock_timestamp() + least(interval '30 seconds' * 2 ^ least(e.tries, 10), interval '1 hour')
  from due d where e.event_id = d.event_id
returning e.event_id, e.provider_id, e.body, e.payment_method
