-- needs: console/version
-- Payments whose outcome is not known, in the order of their partial index (created_at, operation_id): why, what is held,
-- how often the provider was asked, when last and when again, who works on it, and what was asked for.
create view console.unknown_payment as
select r.operation_id, r.created_at, (extract(epoch from r.created_at) * 1000000)::bigint as created_us, r.amount_minor,
       r.currency, c.exponent, r.invoice_id, r.idempotency_key, m.name as merchant, r.provider_id, v.name as provider,
       v.can_inquiry or v.can_idempotent as can_ask, p.unknown_reason, p.version, r.recovery_tries,
       r.lease_holder is not null and r.locked_until > statement_timestamp() as is_worked_on,
       (extract(epoch from r.locked_until) * 1000000)::bigint as due_us,
       (select (extract(epoch from k.at) * 1000000)::bigint from tekil.key_event k
         where k.merchant_id = r.merchant_id and k.idempotency_key = r.idempotency_key and k.kind = 'inquiry'
         order by k.event_id desc limit 1) as asked_us,
       b.status as reservation, b.amount_minor as held_minor, o.login as taken_by, t.operator_id as taken_by_id,
       (select q.request_id from tekil.action_request q join tekil.action_state s on s.state = q.state and s.is_open
         where q.operation_id = r.operation_id order by q.created_at desc limit 1) as request_id
  from tekil.idempotency_record r
  join tekil.payment p on p.operation_id = r.operation_id
  join tekil.merchant m on m.merchant_id = r.merchant_id
  join tekil.provider v on v.provider_id = r.provider_id
  join tekil.currency c on c.code = r.currency
  left join tekil.balance_reservation b on b.operation_id = r.operation_id
  left join tekil.desk_take t on t.kind = 'payment' and t.object_id = r.operation_id::text
  left join tekil.operator o on o.operator_id = t.operator_id
 where r.status = 'Unknown';
grant select on console.unknown_payment to tekil_support, tekil_auditor, tekil_admin;
