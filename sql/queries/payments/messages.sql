-- The outbox, the queue and webhooks.

-- name: receive
-- Takes up to $1 messages from the worker's queue. They are delivered again unless they are acknowledged within 5 s.
with due as (
    select q.ctid from tekil.queue_message q where q.state = 'pending' and q.next_at <= now()
     order by q.next_at limit $1::int for no key update skip locked)
update tekil.queue_message q set tries = q.tries + 1, next_at = clock_timestamp() + interval '5 seconds'
  from due d where q.ctid = d.ctid
returning q.message_id, q.body

-- name: fail_outbox
-- Retries messages that cannot be published after 0.5, 1, 2 and 4 s, then parks them. Returns the parked ones.
with failed as (
    update tekil.outbox_message m
       set tries = m.tries + 1, last_error = i.error, state = case when m.tries < 4 then 'pending' else 'parked' end,
           next_at = clock_timestamp() + case when m.tries < 4 then interval '0.5 seconds' * 2 ^ m.tries else '0' end
      from unnest($1::uuid[], $2::int[], $3::text[]) as i (operation_id, sequence, error)
     cross join lateral (select x.ctid from tekil.outbox_message x
                          where x.operation_id = i.operation_id and x.sequence = i.sequence offset 0) r
     where m.ctid = r.ctid
    returning tekil.message_id(m.operation_id, m.sequence, m.kind, m.body) as id, m.state, m.last_error)
select f.id, f.last_error from failed f where f.state = 'parked'

-- name: note_webhook_error
-- Sets or clears ($3) the last error of the endpoint of the merchant $1, unless it was set or enabled since its revision $2.
-- Returns the merchant's name if that changed it.
update tekil.webhook_endpoint e
   set last_error = $3::text, failing_since = case when $3 is not null then coalesce(e.failing_since, clock_timestamp()) end
  from tekil.merchant m
 where e.merchant_id = $1 and e.revision = $2 and e.last_error is distinct from $3 and m.merchant_id = e.merchant_id
returning m.name

-- name: complete_outbox
-- Deletes the messages that the broker has confirmed, and queues the webhooks among them. Affects one row for each webhook.
with sent as (
    delete from tekil.outbox_message m using unnest($1::uuid[], $2::int[]) as i (operation_id, sequence)
     cross join lateral (select x.ctid from tekil.outbox_message x
                          where x.operation_id = i.operation_id and x.sequence = i.sequence offset 0) r
     where m.ctid = r.ctid
    returning m.operation_id, m.sequence, m.kind, m.body, m.created_at)
insert into tekil.webhook_delivery (operation_id, sequence, merchant_id, kind, body, next_at, created_at)
select s.operation_id, s.sequence, e.merchant_id, s.kind,
       tekil.message_json(s.kind, s.created_at, s.sequence,
           coalesce(s.body, (select t.response from tekil.payment_text t where t.operation_id = s.operation_id))), now(), s.created_at
  from sent s
 cross join lateral (select w.merchant_id from tekil.webhook_endpoint w
                      where w.merchant_id = (select p.merchant_id from tekil.message_owner p where p.operation_id = s.operation_id limit 1)
                        and w.created_at <= s.created_at offset 0) e
 where exists (select from tekil.webhook_endpoint) and s.kind not in ('PaymentRequested', 'RefundRequested')
on conflict do nothing

-- name: take_webhooks
-- Leases due webhooks for $4, each the first undelivered one of its payment. An endpoint gets $3 places, less the deliveries
-- that this engine has in flight there ($1, $2). At most 512 rows are taken, the first of every endpoint before any second.
-- An endpoint waits while its current secret is encrypted with none of the engine's keys ($5).
-- The time for which a delivery was overdue, as while no engine ran, does not count towards its three days.
with due as (
    select d.ctid, e.url, e.allow_private, e.revision, e.last_error is not null as is_failing,
           row_number() over (partition by e.merchant_id order by d.next_at) as place
      from tekil.webhook_endpoint e
      left join unnest($1::bigint[], $2::int[]) as h (merchant_id, in_flight) on h.merchant_id = e.merchant_id
     cross join lateral (
           select x.ctid, x.next_at from tekil.webhook_delivery x
            where x.merchant_id = e.merchant_id and case x.state when 'pending' then x.next_at end <= now()
              and (select true from tekil.webhook_delivery b where b.operation_id = x.operation_id and b.sequence < x.sequence
                    limit 1) is null
            order by case x.state when 'pending' then x.next_at end
            limit greatest($3::int - coalesce(h.in_flight, 0), 0) for no key update skip locked) d
     where e.disabled_at is null
       and (select tekil.secret_key_id(s.secret) is null or tekil.secret_key_id(s.secret) = any ($5::text[])
              from tekil.webhook_secret s where s.merchant_id = e.merchant_id and s.expires_at is null)
     order by place limit 512)
update tekil.webhook_delivery w
   set tries = w.tries + 1, next_at = clock_timestamp() + $4::interval,
       retry_until = coalesce(w.retry_until + (now() - w.next_at), clock_timestamp() + interval '72 hours')
  from due d
 where w.ctid = d.ctid
returning w.operation_id, w.sequence, w.tries, w.merchant_id, d.revision, tekil.message_id(w.operation_id, w.sequence, w.kind, w.body),
          tekil.versioned_message(w.merchant_id, w.body), d.url, d.allow_private,
          (select string_agg(encode(s.secret, 'hex'), ' ' order by s.created_at desc) from tekil.webhook_secret s
            where s.merchant_id = w.merchant_id and (s.expires_at is null or s.expires_at > now())), d.is_failing

-- name: resend_event
-- Queues the merchant's event with this id. Returns its position, and whether there is an endpoint.
select p.position, tekil.resend_event($1, p.position) from tekil.find_event($1, $2) p (position)

-- name: consume
-- Processes the request messages of the payments $1: the inbox rows and the leases commit together. Copies that arrive at
-- the same time wait for each other at the inbox's primary key. A payment waits for a worker while nobody holds its first
-- lease; any other payment is left alone. Returns a row for each leased payment, and a bare id for each missing one.
-- is_late: the payment waited past its grace or across a server restart, which may have been a restore.
with input as (
    select i.operation_id, (select true from tekil.payment p where p.operation_id = i.operation_id) is true as is_known
      from (select distinct x from unnest($1::uuid[]) x) i (operation_id)),
fresh as (
    insert into tekil.processed_message (consumer, message_id, processed_at)
    select 'worker', tekil.message_id(i.operation_id, 1, 'PaymentRequested', null), clock_timestamp()
      from input i where i.is_known order by i.operation_id
    on conflict do nothing
    returning left(message_id, 36)::uuid as operation_id),
waiting as (
    select r.operation_id, r.merchant_id, r.idempotency_key,
           r.locked_until < clock_timestamp() or r.created_at < pg_postmaster_start_time() as is_late
      from fresh f join tekil.idempotency_record r on r.operation_id = f.operation_id
     where r.kind = 'payment' and r.lease_holder is null and r.lease_epoch = 1 and r.completed_at is null
       and not exists (select from tekil.provider_attempt a where a.operation_id = r.operation_id)
     order by r.merchant_id, r.idempotency_key for no key update of r),
taken as (
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = $2::uuid, locked_until = clock_timestamp() + $3::interval
      from waiting w where (r.operation_id, r.merchant_id, r.idempotency_key) = (w.operation_id, w.merchant_id, w.idempotency_key)
    returning r.*, w.is_late),
events as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id)
    select t.merchant_id, t.idempotency_key, t.operation_id, 'dequeued', $2::uuid from taken t)
select t.operation_id, t.lease_epoch, t.merchant_id, t.idempotency_key, t.provider_id, t.invoice_id, t.invoice_is_number,
       t.amount_minor, t.currency, t.is_late, t.payment_method, t.buyer,
       t.account_id, t.credit_account_id, t.customer_id, t.payment_type, t.description, t.metadata,
       (select m.name from tekil.merchant m where m.merchant_id = t.merchant_id) as merchant
  from taken t
union all
select i.operation_id, null, null, null, null, null, null, null, null, null, null, null,
       null, null, null, null, null, null, null
  from input i where not i.is_known

-- name: purge_inbox
-- Deletes up to $1 inbox rows that are past their retention. A later copy finds its payment taken, and does nothing.
delete from tekil.processed_message p
 using (select x.consumer, x.message_id from tekil.processed_message x
         where x.processed_at < now() - (select s.inbox from tekil.storage s)
         order by x.processed_at limit $1::int for update skip locked) old
 where p.consumer = old.consumer and p.message_id = old.message_id

-- name: take_outbox
-- Locks up to $1 messages that fell due at $2 or later, each the first unsent one of its payment. Relays skip each other's
-- rows, and a locked row still holds back its successors. Data of more than $3 bytes is not returned.
-- $4: with the merchant, and in its API version. A saved card's token does not go to the broker.
select m.operation_id, m.sequence, tekil.message_id(m.operation_id, m.sequence, m.kind, m.body),
       case when octet_length(d.body) <= $3::int
            then tekil.message_json(m.kind, m.created_at, m.sequence, coalesce(tekil.versioned_json(w.merchant_id, d.body), d.body)) end,
       case when $4::boolean then (select h.name from tekil.merchant h where h.merchant_id = w.merchant_id) end,
       m.next_at
  from (select * from tekil.outbox_message o
         where o.state = 'pending' and o.next_at between $2::timestamptz and now()
           and (o.sequence = 1 or not exists (select from tekil.outbox_message e
                                               where e.operation_id = o.operation_id and e.sequence < o.sequence and e.state <> 'sent'))
         order by o.next_at limit $1::int
           for update of o skip locked) m
 cross join lateral (
       select coalesce(case when strpos(m.body, 'encryptedPaymentMethod') > 0 then tekil.without_member(m.body, 'encryptedPaymentMethod') end,
                       m.body, (select case when m.kind = 'PaymentRequested' then t.requested
                                            when t.is_staged then (select s.body from tekil.staged_text(m.operation_id, false) s) else t.response end
                                 from tekil.payment_text t where t.operation_id = m.operation_id)) as body offset 0) d
 cross join lateral (
       select case when $4 then (select p.merchant_id from tekil.message_owner p where p.operation_id = m.operation_id limit 1) end
       offset 0) w (merchant_id)
 order by m.next_at

-- name: send_test_event
-- Queues a test event for the merchant. Returns its position, and whether there is an endpoint.
select p.position, p.position is not null from tekil.send_test_event($1) p (position)

-- name: enqueue
-- The PostgreSQL broker's routing: a payment request reaches the worker's queue only while its payment waits for a worker.
insert into tekil.queue_message (message_id, operation_id, body, next_at, created_at)
select i.message_id, i.operation_id, i.body, now(), now()
  from unnest($1::text[], $2::uuid[], $3::text[]) as i (message_id, operation_id, body)
 cross join lateral (select r.lease_holder, r.lease_epoch from tekil.idempotency_record r
                      where r.operation_id = i.operation_id and r.kind = 'payment' offset 0) r
 where r.lease_holder is null and r.lease_epoch = 1
on conflict do nothing

-- name: record_webhooks
-- Records webhook attempts in their payments' timelines. One without an error is delivered. A failed one is retried after 2,
-- 4, 8 s and so on, up to four hours and less up to a fifth at random, or parked; unless another attempt has begun since.
-- It waits at least its Retry-After (:retry_after, in seconds). After a 410 it stays due, for when its endpoint is enabled again.
-- A test event has one attempt. Returns the parked ones.
-- parameters: payment[] sequence[] attempt[] http_status[] error[] instance retry_after[]
with input as (
    select i.*, r.ctid from unnest(:payment::uuid[], :sequence::int[], :attempt::int[], :http_status::int[], :error::text[],
    :retry_after::bigint[])
        as i (operation_id, sequence, attempt, http_status, error, retry_after)
     cross join lateral (select x.ctid from tekil.webhook_delivery x
                          where x.operation_id = i.operation_id and x.sequence = i.sequence offset 0) r),
delivered as (
    delete from tekil.webhook_delivery d using input i
     where (i.error is null or d.kind = 'WebhookTest') and d.ctid = i.ctid
    returning i.*, d.kind, d.body, 'delivered'::text as outcome, null::timestamptz as next_at),
tested as (
    update tekil.merchant_event e set test_result = jsonb_strip_nulls(jsonb_build_object('attempt', d.attempt, 'error', d.error))
      from delivered d cross join lateral (select x.ctid from tekil.merchant_event x where x.operation_id = d.operation_id offset 0) r
     where d.kind = 'WebhookTest' and e.ctid = r.ctid),
failed as (
    update tekil.webhook_delivery d
       set last_error = i.error, state = case when d.retry_until <= now() and i.http_status is distinct from 410 then 'parked' else
       'pending' end,
           next_at = case when d.retry_until <= now() or i.http_status = 410 then now()
                          else greatest(now() + make_interval(secs => i.retry_after), least(d.retry_until,
                              now() + make_interval(secs => least(2 ^ least(d.tries, 14), 14400) * (1 - random() / 5)))) end
      from input i
     where i.error is not null and d.ctid = i.ctid and d.tries = i.attempt and d.kind <> 'WebhookTest'
    returning i.*, d.kind, d.body, case d.state when 'parked' then 'parked' else 'failed' end as outcome,
              case when d.state = 'pending' and i.http_status is distinct from 410 then d.next_at end as next_at),
ended as (
    select a.*, a.outcome = 'delivered' and a.attempt = 1 and starts_with(a.kind, 'Payment')
                and not tekil.is_version_2_event(a.kind) as is_usual
      from (select * from delivered union all select * from failed) a),
receipts as (
    insert into tekil.webhook_receipt (operation_id, instance_id, sequence, http_status, kind)
    select a.operation_id, :instance::uuid, a.sequence, a.http_status, a.kind from ended a where a.is_usual),
events as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
    select p.merchant_id, p.idempotency_key, a.operation_id, 'webhook', :instance::uuid,
           jsonb_strip_nulls(jsonb_build_object('eventId', tekil.message_id(a.operation_id, a.sequence, a.kind, a.body),
               'type', tekil.message_type(a.kind), 'attempt', a.attempt, 'outcome', a.outcome, 'httpStatus', a.http_status,
               'error', a.error, 'nextAt', tekil.utc_text(a.next_at)))
      from (select * from ended x where not x.is_usual) a
     cross join lateral (select x.merchant_id, x.idempotency_key from tekil.message_owner x
                          where x.operation_id = a.operation_id limit 1) p)
select tekil.message_id(f.operation_id, f.sequence, f.kind, f.body), f.error from failed f where f.outcome = 'parked'

-- name: disable_webhook
-- Disables the endpoint of the merchant $1, which returned 410, unless it was set or enabled since its revision $2.
-- Returns the merchant's name if that changed it.
update tekil.webhook_endpoint e set disabled_at = clock_timestamp()
  from tekil.merchant m
 where e.merchant_id = $1 and e.revision = $2 and e.disabled_at is null and m.merchant_id = e.merchant_id
returning m.name

-- name: acknowledge
-- Removes processed messages from the worker's queue.
delete from tekil.queue_message q where q.message_id = any ($1::text[])

-- name: purge_events
-- Deletes up to $1 events that were kept more than 30 days ago, and returns how many.
with gone as (
    delete from tekil.merchant_event e
     where e.ctid = any (array(
           select x.ctid from tekil.merchant m
            cross join lateral (
                  select o.ctid from tekil.merchant_event o
                   where o.merchant_id = m.merchant_id
                     and o.position < (extract(epoch from now() - interval '720 hours') * 1000000)::bigint
                   order by o.position limit $1::int) x
            limit $1::int))
    returning e.merchant_id, e.position),
noted as (
    insert into tekil.event_purge as p select g.merchant_id, max(g.position) from gone g group by 1 order by 1
    on conflict (merchant_id) do update set position = greatest(p.position, excluded.position))
select count(*) from gone

-- name: event_page
-- A page of a merchant's events. See tekil.event_page and listOf(), whose third column stays empty.
select p.body, p.place, null, p.problem from tekil.event_page($1, $2::jsonb, $3::bigint, $4::int, $5::int) p

-- name: park
-- Parks a message that the worker cannot process, where operators can see and retry it.
insert into tekil.queue_message (message_id, operation_id, body, state, tries, next_at, last_error, created_at)
values ($1, $2::uuid, $3, 'parked', 1, clock_timestamp(), $4, clock_timestamp())
on conflict (message_id) do update set state = 'parked', next_at = excluded.next_at, last_error = excluded.last_error

-- name: find_event
-- The position of the merchant's event with this id.
select tekil.find_event($1, $2), true

-- name: event
-- The merchant's event at this position.
select tekil.event_json(e) from tekil.merchant_event e where e.merchant_id = $1 and e.position = $2
