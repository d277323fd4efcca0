-- Takes refunds that are due: fresh ones, those whose holder's lease has ended, Unknown ones given back. Processing first.
-- Each comes with what is known of its attempts, so that this engine can go on from rows alone. Not those this engine
-- still works on ($3). The last five columns: whether a "not found" that is asked for from now on counts; whether the
-- refund is inherited (taken over, or its id is older than this engine or server process); its snapshot; the provider's
-- references of the refund and of the charge that it returns.
with due as (
    select r.refund_id, r.lease_holder from tekil.refund r
     where r.status in ('Processing', 'Unknown') and r.locked_until < clock_timestamp() and r.refund_id <> all ($3::uuid[])
     order by r.status = 'Unknown', r.locked_until limit $4 for no key update skip locked),
taken as (
    update tekil.refund r
       set lease_epoch = r.lease_epoch + 1, lease_holder = $1, locked_until = clock_timestamp() + $2::interval
      from due d where r.refund_id = d.refund_id
    returning r.*, d.lease_holder as holder_before),
told as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
    select p.merchant_id, p.idempotency_key, p.operation_id, 'refund', $1,
           jsonb_build_object('refundId', t.refund_id, 'step', 'takeover', 'from', t.holder_before)
      from taken t join tekil.payment p on p.operation_id = t.operation_id where t.holder_before is not null)
select t.refund_id, t.lease_epoch, t.status, t.operation_id, t.provider_id, t.amount_minor, t.currency, v.can_idempotent,
       v.can_inquiry, a.last_open, a.request_body, coalesce(a.sent, 0),
       coalesce(least(a.first_at + v.key_window, t.created_at + v.send_deadline) < clock_timestamp(),
                t.created_at + v.send_deadline < clock_timestamp())
           or a.is_earlier is true
           or v.can_inquiry and exists (select from tekil.provider_report e where e.operation_id = t.refund_id),
       coalesce(a.last_before + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace < clock_timestamp(), true),
       t.holder_before is not null
           or least(t.created_at, (select q.created_at from tekil.action_request q where q.refund_id = t.refund_id))
              < greatest(pg_catalog.pg_postmaster_start_time(),
                         (select i.started_at from tekil.engine_instance i where i.instance_id = $1)),
       tekil.refund_snapshot(t.refund_id), t.provider_reference,
       coalesce(t.charge_reference, (select p.provider_reference from tekil.payment p where p.operation_id = t.operation_id))
  from taken t
  join tekil.provider v on v.provider_id = t.provider_id
  left join lateral (
       select max(x.attempt) filter (where x.state = 'open') as last_open, min(x.request_body) as request_body,
              count(*) filter (where x.state <> 'not_sent') as sent,
              min(x.started_at) filter (where x.state <> 'not_sent') as first_at, max(x.send_before) as last_before,
              bool_or(x.state <> 'not_sent' and tekil.of_earlier_account(x.provider_version, x.started_at, v.account_version, v.switched_until)) as is_earlier
         from tekil.refund_attempt x where x.refund_id = t.refund_id) a on true
