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
