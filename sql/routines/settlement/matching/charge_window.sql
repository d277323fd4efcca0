-- needs: compact/provider_attempt
-- When a provider may have booked a payment's charge, as far as is known, with its grace on both sides: from the first attempt
-- until nothing that was sent can arrive any more; of a Completed one until it was told. A capture starts it anew.
create or replace function tekil.charge_window(operation_id uuid) returns tstzrange
    language sql stable
    set search_path = pg_catalog
as $$
    select tstzrange(coalesce((select max(s.created_at) from tekil.payment_step s
                                where s.payment_id = p.operation_id and s.kind = 'capture' and s.status = 'Completed'),
                              p.created_at) - v.settlement_grace,
                     case when p.status = 'Completed' then p.completed_at
                          else greatest(p.created_at, coalesce(
                                   (select max(a.send_before) from tekil.provider_attempt a where a.operation_id = p.operation_id),
                                   p.updated_at)) + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace end
                         + v.settlement_grace, '[]')
      from tekil.payment p join tekil.provider v on v.provider_id = p.provider_id
     where p.operation_id = charge_window.operation_id
$$;
revoke all on function tekil.charge_window(uuid) from public;
grant execute on function tekil.charge_window(uuid) to tekil_engine;
