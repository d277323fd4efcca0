-- needs: operations/request_row refunds/refund_change
-- Writes the new refunds among the requests, and counts them against their payments. One with a verdict of tekil.post is Failed.
create or replace function tekil.write_refunds(requests tekil.request_row[], verdicts jsonb, moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.refund (refund_id, operation_id, merchant_id, merchant_key, provider_id, account_id, amount_minor, currency, reason,
        requested_by, status, decline_code, created_at, updated_at, completed_at, metadata)
    select q.operation_id, q.payment_id, p.merchant_id, q.merchant_key, p.provider_id, q.account_id, q.amount_minor, p.currency, q.description,
           q.requested_by, coalesce(v.status, 'Processing'), v.code, moment, moment, v.at, q.metadata
      from unnest(requests) q join tekil.payment p on p.operation_id = q.payment_id
      left join (values ('Failed', 'insufficient_funds', moment)) v (status, code, at) on verdicts ? q.operation_id::text
     where q.kind = 'refund';
    return query
    with held as (
        update tekil.payment p
           set refund_held_minor = p.refund_held_minor + case f.status when 'Failed' then 0 else f.amount_minor end,
               message_sequence = p.message_sequence + 1, version = p.version + (f.status <> 'Failed')::int, updated_at = moment
          from unnest(requests) q join tekil.refund f on f.refund_id = q.operation_id
         where p.operation_id = q.payment_id
        returning tekil.refund_change(f, (select u.exponent from tekil.currency u where u.code = f.currency),
            p.idempotency_key, p.message_sequence, 'Processing', f.decline_code, case f.status
            when 'Failed' then '{"step":"declined","code":"insufficient_funds"}' else jsonb_build_object('step', 'started', 'by', f.requested_by) end) as change)
    select (h.change).* from held h;
end
$$;
revoke all on function tekil.write_refunds from public;
grant execute on function tekil.write_refunds to tekil_engine;
