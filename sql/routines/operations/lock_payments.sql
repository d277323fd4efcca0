-- Locks the payments of these operations in order. The caller holds the records.
-- A set-based update changes a row only once, so a batch with two operations of one payment is refused.
create or replace function tekil.lock_payments(operation_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if (select count(*) <> count(distinct l.operation_id)
          from (select p.operation_id
                  from unnest(operation_ids) i (id) left join tekil.idempotency_record r on r.operation_id = i.id
                  join tekil.payment p on p.operation_id = coalesce(r.payment_id, i.id)
                 order by p.operation_id for no key update of p) l) then
        raise exception 'a batch holds two operations of one payment' using errcode = 'P0001';
    end if;
end
$$;
revoke all on function tekil.lock_payments from public;
grant execute on function tekil.lock_payments to tekil_engine;
