-- Accepts the planned payments $1 to $2 and opens their attempts. Returns those that go to a bank.
with batch as (
    select array_agg(p.operation_id order by p.number) as ids, array_agg(1::bigint) as epochs,
           array_agg(tekil.charge_json(p.operation_id, p.invoice_id, p.amount_minor, p.currency, c.exponent) order by p.number) as bodies,
           array_agg(v.version order by p.number) as versions
      from plan p join tekil.currency c on c.code = p.currency join tekil.provider v on v.provider_id = p.provider_id
     where p.number between $1::int and $2::int),
accepted as materialized (
    select a.operation_id, clock_timestamp() as at
      from batch b, tekil.accept_claims(true, b.ids, b.epochs, $3::uuid, false, b.bodies, b.versions, '30 seconds', '0.5 seconds') a
     where a.send_before is not null),
sent as (update plan p set sent_at = a.at from accepted a where a.operation_id = p.operation_id returning p.*)
select s.operation_id, v.name, s.invoice_id, s.amount_minor, s.currency, s.outcome, coalesce(s.tag, ''),
       (extract(epoch from s.at + s.latency / 2) * 1000000)::bigint, s.asked_after is not null
  from sent s join tekil.provider v on v.provider_id = s.provider_id order by s.number
