-- needs: console/records/record console/payments/key_requests records/invoice_payments cost/payment_cost records/settled_events records/dispute_events
-- The events of a record, in no order. A payment also has the requests under the keys of its refunds, captures and cancellations, whose
-- facts name that operation in `of`, and an event invoice_payment for each other payment of its invoice. A request that got the stored
-- response has its responseStatus while the key is kept. The events `report` and `correction` show how the provider revised it,
-- `line` its settlement lines, and `dispute` the course of its disputes.
create function console.record_history(id uuid)
    returns table (kind text, facts jsonb, at_us bigint, event_id bigint, operation_id uuid, instance_id uuid, idempotency_key text,
                   merchant_name text)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
#variable_conflict use_column
declare
    r record;
begin
    select x.kind, x.merchant_id, x.merchant, x.idempotency_key, x.payment_id into r from console.record x where x.record_id = id;
    if not found then
        return;
    elsif r.kind = 'dispute' then
        return query select 'dispute', d.facts, (extract(epoch from d.at) * 1000000)::bigint, d.place, id, null::uuid, null::text, r.merchant
                       from tekil.dispute_events(r.payment_id) d where d.dispute_id = id;
        return;
    end if;
    return query
    with child (child_id, kind, key, at) as materialized (
        (select f.refund_id, 'refund', f.merchant_key collate "default", f.created_at from tekil.refund f
          where f.operation_id = r.payment_id and record_history.id in (f.operation_id, f.refund_id) and f.merchant_key is not null
          order by f.created_at desc limit 50)
        union all
        (select o.operation_id, o.kind, o.merchant_key, o.created_at from tekil.payment_step o
          where o.payment_id = id and o.operation_id <> id and o.merchant_key is not null order by o.created_at desc limit 50)),
    event as (
        select e.* from console.key_requests(r.merchant_id, r.idempotency_key) e where r.kind <> 'refund'
        union all
        select e.kind, e.facts, e.at_us, e.event_id, id, e.instance_id, r.idempotency_key, e.merchant_name
          from tekil.payment p cross join lateral console.key_requests(p.merchant_id, p.idempotency_key) e
         where r.kind = 'refund' and p.operation_id = r.payment_id and e.facts ->> 'refundId' = id::text
        union all
        select 'claimed', jsonb_build_object('of', c.kind), (extract(epoch from c.at) * 1000000)::bigint, 0, c.child_id, null, c.key, r.merchant
          from child c
        union all
        select e.kind, e.facts || jsonb_build_object('of', c.kind), e.at_us, e.event_id, c.child_id, e.instance_id, e.idempotency_key, e.merchant_name
          from child c cross join lateral console.key_requests(r.merchant_id, c.key) e
         where e.kind in ('replay', 'duplicate', 'mismatch', 'refusal', 'refused')
        union all
        select 'invoice_payment', jsonb_build_object('status', coalesce(o.stage, o.status), 'currency', o.currency,
                                                     'netMinor', (tekil.payment_cost(o)).net_minor),
               (extract(epoch from o.created_at) * 1000000)::bigint, 0, o.operation_id, null, o.idempotency_key collate "default", r.merchant
          from tekil.invoice_payments(id) o
        union all
        -- A report that agrees with the record matters only after one that did not.
        select 'report', jsonb_strip_nulls(jsonb_build_object('report', j.report, 'verdict', j.verdict, 'amountMinor', j.amount_minor,
                   'providerReference', j.reference, 'of', case when j.kind in ('refund', 'capture', 'cancellation') then j.kind end)),
               (extract(epoch from j.at) * 1000000)::bigint, 0, id, null, r.idempotency_key, r.merchant
          from (select x.*, bool_or(x.verdict = 'contradiction') over (partition by x.object_id order by x.at) as was_contradicted
                  from tekil.judged_report x where x.owner_id = coalesce(r.payment_id, id) and id in (x.owner_id, x.object_id)) j
         where j.verdict in ('contradiction', 'stale') or j.verdict = 'repeat' and j.was_contradicted and j.report in ('executed', 'declined')
        union all
        select 'correction', jsonb_build_object('outcome', c.outcome, 'amountMinor', c.amount_minor), (extract(epoch from c.at) * 1000000)::bigint,
               0, id, null, r.idempotency_key, r.merchant
          from tekil.correction c where c.object_id = id
        union all
        select 'line', l.facts, (extract(epoch from l.at) * 1000000)::bigint, l.place, id, null, r.idempotency_key, r.merchant
          from tekil.settled_events(r.kind, id, r.payment_id) l
        union all
        select 'dispute', d.facts, (extract(epoch from d.at) * 1000000)::bigint, d.place, id, null, r.idempotency_key, r.merchant
          from tekil.dispute_events(id) d)
    select e.kind, e.facts || case when e.kind in ('claimed', 'replay') then jsonb_strip_nulls(jsonb_build_object('responseStatus', (
               select k.response_status from tekil.idempotency_record k where k.operation_id = e.operation_id))) else '{}' end,
           e.at_us, e.event_id, e.operation_id, e.instance_id, e.idempotency_key, e.merchant_name
      from event e
     where case e.kind when 'lease_lost' then e.facts ? 'attempt' or not exists (select from event o where o.kind = 'report')
                       -- A line that decided something already has an event.
                       when 'line' then not exists (select from event o where o.kind = 'settlement'
                           and (o.facts -> 'file', o.facts -> 'physicalLine') = (e.facts -> 'file', e.facts -> 'physicalLine'))
                       else true end;
end
$$;
revoke all on function console.record_history(uuid) from public;
grant execute on function console.record_history(uuid) to tekil_support, tekil_auditor, tekil_admin;
