-- Stores the requests that repeat the keys of the planned payments $1 to $2, as the engine $3 would. $4 is the phase that the
-- payments are in: sent, unknown or done. A repeat is a 409 until the outcome is known, and then a replay; a changed one is a 422.
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
select p.merchant_id, k.idempotency_key, p.operation_id,
       case when r.is_changed then 'mismatch' when $4::text = 'done' then 'replay' else 'duplicate' end, $3::uuid,
       jsonb_build_object('times', r.times), p.at + r.later
  from plan p
  join tekil.idempotency_record k on k.operation_id = p.operation_id
 cross join lateral (select hashtext(p.invoice_id) & 65535 as luck) h
 cross join lateral (
       select v.later::interval, v.times, v.is_changed
         from (values ('12 seconds', 2, false), ('40 seconds', 1, false), ('125 seconds', 1, true)) v (later, times, is_changed)
        where p.tag = 'lost response'
       union all
       select n * n * interval '350 milliseconds', 1 + (h.luck + n) % 3, false from generate_series(1, 5) n where p.incident like '%storm'
       union all
       select v.later, 1, false from (values (interval '5 seconds'), ('9 seconds'), (p.asked_after + '8 seconds')) v (later)
        where p.incident = 'outage'
       union all
       select (20 + h.luck % 480) * interval '1 millisecond', 1, h.luck % 100 = 3
        where p.tag is null and h.luck % 100 < 4) r (later, times, is_changed)
 where p.number between $1::int and $2::int and p.sent_at is not null and p.outcome in ('captured', 'declined')
   and $4::text = case when r.later < p.latency then 'sent' when r.later < p.asked_after then 'unknown' else 'done' end
 order by p.at + r.later
