-- needs: operations/outcome_codes refunds/refund_change
-- The refunds' row update in tekil.end_operations: their states, and their payments' sums. An outcome that changes no state is only an event.
create or replace function tekil.end_refunds(decided tekil.finish_row[], posted_by text, instance uuid, moment timestamptz)
    returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with changed as (
        update tekil.refund r
           set status = d.becomes, decline_code = c.decline_code, failure_code = c.failure_code,
               unknown_reason = coalesce(c.unknown_reason, r.unknown_reason), provider_reference = coalesce(d.reference, r.provider_reference),
               version = r.version + (d.becomes <> r.status)::int, updated_at = moment, completed_at = case when c.is_final then moment end
          from unnest(decided) d, tekil.outcome_codes(d, posted_by, instance) c
         where r.refund_id = d.operation_id and d.kind = 'refund'
        returning r as refund, r.*, d.was, d.outcome, c.cause, c.facts, (select u.exponent from tekil.currency u where u.code = r.currency) as digits,
                  case when c.is_final and r.charge_reference is null then r.amount_minor else 0 end as freed),
    summed as (
        update tekil.payment p
           set refund_held_minor = p.refund_held_minor - f.freed,
               refunded_minor = p.refunded_minor + case f.status when 'Completed' then f.freed else 0 end,
               message_sequence = p.message_sequence + (f.charge_reference is null)::int, version = p.version + (f.freed > 0)::int,
               updated_at = case when f.freed > 0 then moment else p.updated_at end
          from changed f where p.operation_id = f.operation_id and f.status <> f.was
        returning tekil.refund_change(f.refund, f.digits, p.idempotency_key, p.message_sequence, f.was, f.cause, f.facts) as change)
    select (s.change).* from summed s
    union all
    select 'Refund', f.refund_id, f.operation_id, null, null, null, null, null, null, null, null, f.merchant_id, p.idempotency_key, null,
           jsonb_build_object('refundId', f.refund_id, 'status', f.status) || f.facts
      from changed f join tekil.payment p on p.operation_id = f.operation_id where f.status = f.was and f.outcome <> 'left';
end
$$;
revoke all on function tekil.end_refunds from public;
grant execute on function tekil.end_refunds to tekil_engine;
