-- needs: operations/request_row stages/step_change stages/move_of stages/move_stages
-- Writes the new captures and cancellations among the requests. A null amount is the payment's.
create or replace function tekil.write_steps(requests tekil.request_row[], moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with made as (
        insert into tekil.payment_step as s (operation_id, payment_id, kind, merchant_id, merchant_key, requested_by, provider_id, amount_minor,
            currency, status, payment_reference, created_at)
        select q.operation_id, q.payment_id, q.kind, p.merchant_id, q.merchant_key, q.requested_by, p.provider_id,
               coalesce(q.amount_minor, p.amount_minor), p.currency, 'Processing', p.provider_reference, moment
          from unnest(requests) q join tekil.payment p on p.operation_id = q.payment_id where q.kind in ('capture', 'cancellation')
        returning tekil.step_change(s, (select p.idempotency_key from tekil.payment p where p.operation_id = s.payment_id),
                                    jsonb_build_object('by', s.requested_by)) as change)
    select (m.change).* from made m;
    return query
    select * from tekil.move_stages(array(select tekil.move_of(q.payment_id, q.kind) from unnest(requests) q
                                           where q.kind in ('capture', 'cancellation')), moment);
end
$$;
revoke all on function tekil.write_steps from public;
grant execute on function tekil.write_steps to tekil_engine;
