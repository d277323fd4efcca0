-- Providers' signed events.

-- name: subject
-- The operation of its provider that each event is about, or nulls. The epoch is that of a lease which nobody holds: under it
-- the event counts like the response to an inquiry. It is 0 while an engine works on the operation, so that only a final outcome counts.
-- parameters: provider[] id[]
select o.kind, o.amount_minor, o.currency, case when r.lease_holder is null then coalesce(r.lease_epoch, 0) else 0 end as epoch,
       o.merchant_id, coalesce(p.idempotency_key, o.idempotency_key) as key, coalesce(p.operation_id, o.operation_id) as payment,
       o.provider_reference, (select v.kind <> 'generic' from tekil.provider v where v.provider_id = i.provider) as is_translated,
       p.stage is not null as is_staged,
       (select s.offers_instalments from tekil.staged_payment s where s.payment_id = i.id) is true as offers_instalments
  from unnest(:provider::bigint[], :id::uuid[]) with ordinality i (provider, id)
  left join lateral (select * from tekil.operation x where x.operation_id = i.id limit 1) o on o.provider_id = i.provider
  left join tekil.payment p on p.operation_id = o.payment_id
  left join tekil.idempotency_record r on r.operation_id = i.id
 order by i.ordinality

-- name: end
-- Marks events as applied or ignored, and adds each to the history of its payment's key.
-- parameters: event[] state[] outcome[] merchant[] key[] payment[] instance
with ended as (
    update tekil.provider_event e set state = i.state, outcome = i.outcome, ended_at = clock_timestamp(), payment_method = null
      from unnest(:event::bigint[], :state::text[], :outcome::text[], :merchant::bigint[], :key::text[], :payment::uuid[])
           i (event, state, outcome, merchant, key, payment)
     where e.event_id = i.event and e.outcome is null
    returning i.*)
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
select e.merchant, e.key, e.payment, 'event', :instance::uuid, jsonb_build_object('event', e.event, 'outcome', e.outcome)
  from ended e where e.payment is not null

-- name: secret
-- Each provider's kind, the secret that it signs events with, its previous one during an overlap, and its API secret.
-- parameters: name[]
select v.provider_id, s.events_secret, case when s.old_expires_at > clock_timestamp() then s.old_secret end as old_secret, v.kind,
       (select c.value from tekil.provider_credential c where c.provider_id = v.provider_id and c.name = 'apiSecret') as api_secret
  from unnest(:name::text[]) with ordinality i (name)
  left join tekil.provider v on v.name = i.name left join tekil.provider_secret s on s.provider_id = v.provider_id
 order by i.ordinality

-- name: dispute
-- Applies an event about a dispute. See tekil.apply_dispute_event.
select tekil.apply_dispute_event($1, $2)

-- name: take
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

-- name: store
-- Stores events before they are acknowledged; the same content again is the same row.
-- parameters: provider[] hash[] body[] method[] operation[]
insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at, payment_method, subject_id)
select i.provider, i.hash, tekil.mask_payment_method(i.body), clock_timestamp(), clock_timestamp(), i.method,
       coalesce((select o.payment_id from tekil.operation o where o.operation_id = i.operation limit 1), i.operation)
  from unnest(:provider::bigint[], :hash::bytea[], :body::text[], :method::text[], :operation::uuid[]) i (provider, hash, body, method, operation)
on conflict (provider_id, content_hash) do nothing

-- name: inquire
-- Makes a status inquiry due now for each payment that is Unknown, Failed or staged, and for its Unknown operations;
-- or for an Unknown withdrawal.
-- parameters: payment[]
with due as (
    update tekil.idempotency_record r set locked_until = clock_timestamp()
     where r.operation_id = any (array(
               select x.operation_id from tekil.idempotency_record x
                where x.operation_id = any (array(select o.operation_id from tekil.operation o where o.payment_id = any (:payment::uuid[]))
                || :payment)
                  and x.status = 'Unknown' and x.lease_holder is null
                order by x.merchant_id, x.idempotency_key for no key update))
    returning 1),
late as (
    insert into tekil.late_inquiry (operation_id, provider_id, due_at)
    select p.operation_id, p.provider_id, clock_timestamp() from tekil.payment p
     where p.operation_id = any (:payment) and p.status = 'Failed' and p.stage is null
    on conflict (operation_id) do update set due_at = excluded.due_at)
select tekil.prompt_inquiry(i.id) from (select count(*) from due) d, unnest(:payment) i (id) order by i.id -- after the records are locked

-- name: payment_of_reference
-- The payment whose charge has this id at the provider: a prepared charge's, or else a reference or an alias.
select operation_id
  from (select 1 as place, c.operation_id from tekil.prepared_charge c where c.provider_id = $1 and c.reference = $2
        union all
        select 2, a.operation_id from tekil.charge_alias a where a.provider_id = $1 and a.reference = $2
        union all
        select 3, a.operation_id from tekil.charge_alias a where a.provider_id = $1 and a.alias = $2) found
 order by place limit 1

-- name: unmatched
-- Applies an event that names no known operation. See tekil.apply_unmatched_event.
select tekil.apply_unmatched_event($1, $2)

-- name: keep_pending
-- Records that the provider reported operations as pending. See tekil.keep_reports.
-- parameters: id[] code[] reference[] response[]
select tekil.keep_reports(:id, :code, :reference, :response)
  from (select count(tekil.keep_report(tekil.judge_report(i.id, 'unknown', 'pending', i.reference), 'update')) as kept
          from unnest(:id::uuid[], :reference::text[]) i (id, reference)) k where k.kept > 0 -- first, against the state before it

-- name: postpone
-- Ends the leases of events without counting the try. With a maximum age, older events are left as they are.
-- parameters: event[] pause max_age
update tekil.provider_event e set next_at = clock_timestamp() + :pause::interval, tries = e.tries - 1
 where e.event_id = any (:event::bigint[]) and (e.received_at > clock_timestamp() - :max_age::interval) is not false
