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
events as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
    select p.merchant_id, p.idempotency_key, a.operation_id, 'webhook', :instance::uuid,
           jsonb_strip_nulls(jsonb_build_object('eventId', tekil.message_id(a.operation_id, a.sequence, a.kind, a.body),
               'type', tekil.message_type(a.kind), 'attempt', a.attempt, 'outcome', a.outcome, 'httpStatus', a.http_status,
               'error', a.error, 'nextAt', tekil.utc_text(a.next_at)))
      from (select * from delivered union all select * from failed) a
     cross join lateral (select x.merchant_id, x.idempotency_key from tekil.message_owner x
                          where x.operation_id = a.operation_id limit 1) p)
select tekil.message_id(f.operation_id, f.sequence, f.kind, f.body), f.error from failed f where f.outcome = 'parked'
