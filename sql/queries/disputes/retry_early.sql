-- Queues the events of a dispute again once their charge is known. The case's own event then closes it.
with known as materialized (
    select e.provider_id, c.opened_at, b.charges
      from tekil.reconciliation_case c
     cross join lateral (select * from tekil.provider_event x
                          where x.event_id = (c.facts ->> 'eventId')::bigint and x.outcome = 'unexpected_dispute' offset 0) e
     cross join lateral (select tekil.disputed_charges(e.body) as charges offset 0) b
     where c.kind = 'unexpected_dispute' and c.state = 'open' and c.operation_id is null
       and tekil.payment_of_charge(e.provider_id, b.charges) is not null
     limit 20)
update tekil.provider_event e set state = 'waiting', outcome = null, ended_at = null, tries = 0, next_at = clock_timestamp()
 where e.outcome = 'unexpected_dispute' and e.event_id = any (array(
           select x.event_id from known k
            cross join lateral (select * from tekil.provider_event y
                                 where y.ended_at >= k.opened_at - interval '1 minute' and y.outcome = 'unexpected_dispute' offset 0) x
            where x.provider_id = k.provider_id and tekil.disputed_charges(x.body) && k.charges))
