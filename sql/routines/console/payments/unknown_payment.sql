-- needs: console/version overview/unknown_staged_payment bulk/payment_request
-- Payments whose outcome is not known: why, what is held,
-- how often the provider was asked, when last and when again, who works on it, and what was asked for.
-- A staged payment has the start and the inquiries of its open step, or else of its doubt.
create view console.unknown_payment as
select r.operation_id, r.created_at, (extract(epoch from r.created_at) * 1000000)::bigint as created_us, r.amount_minor,
       r.currency, c.exponent, r.invoice_id, r.idempotency_key, m.name as merchant, r.provider_id, v.name as provider,
       v.can_inquiry or v.can_idempotent and r.open_key is not null as can_ask, p.unknown_reason, p.version, r.recovery_tries,
       r.lease_holder is not null and r.locked_until > statement_timestamp() as is_worked_on,
       (extract(epoch from r.locked_until) * 1000000)::bigint as due_us,
       (select (extract(epoch from k.at) * 1000000)::bigint from tekil.key_event k
         where k.merchant_id = r.merchant_id and k.idempotency_key = r.open_key and k.kind = 'inquiry'
         order by k.event_id desc limit 1) as asked_us,
       b.status as reservation, b.amount_minor as held_minor, o.login as taken_by, t.operator_id as taken_by_id,
       (select q.request_id from tekil.payment_request q
         where q.operation_id = r.operation_id and q.is_open order by q.created_at desc limit 1) as request_id
  from (select x.operation_id, x.created_at, x.amount_minor, x.currency, x.invoice_id, x.merchant_id, x.idempotency_key, x.provider_id,
               x.idempotency_key as open_key, x.recovery_tries, x.lease_holder, x.locked_until
          from tekil.idempotency_record x where x.status = 'Unknown' and x.kind = 'payment'
        union all
        select u.operation_id, u.since, u.amount_minor, u.currency, u.invoice_id, u.merchant_id, u.idempotency_key, u.provider_id,
               x.idempotency_key, coalesce(x.recovery_tries, s.inquiries), x.lease_holder, coalesce(x.locked_until, s.inquiry_at, u.since)
          from tekil.unknown_staged_payment u
          join tekil.staged_payment s on s.payment_id = u.operation_id
          left join lateral (select * from tekil.idempotency_record y where y.operation_id = u.open_id limit 1) x on true) r
  join tekil.payment p on p.operation_id = r.operation_id
  join tekil.merchant m on m.merchant_id = r.merchant_id
  join tekil.provider v on v.provider_id = r.provider_id
  join tekil.currency c on c.code = r.currency
  left join tekil.stored_reservation b on b.operation_id = r.operation_id
  left join tekil.desk_take t on t.kind = 'payment' and t.object_id = r.operation_id::text
  left join tekil.operator o on o.operator_id = t.operator_id;
grant select on console.unknown_payment to tekil_support, tekil_auditor, tekil_admin;
