-- Disputes.

-- name: retry_early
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

-- name: look_up
-- A merchant's dispute as JSON.
select tekil.versioned_json($1, tekil.dispute_json(d)) from tekil.dispute d where d.dispute_id = $2 and d.merchant_id = $1

-- name: follow_waiting
-- Applies the disputes that were reported before their payment had an outcome.
select tekil.follow_disputes(array_agg(w.operation_id), $1)
  from (select d.operation_id from tekil.dispute d
         where d.is_waiting and (select p.status from tekil.payment p where p.operation_id = d.operation_id) in ('Completed', 'Failed')
         limit 20) w
having count(*) > 0
