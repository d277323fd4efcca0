-- needs: corrections/late_charge_minor bookings/resolved_excess withdrawals/withdrawn_minor
-- What the ledger says that the provider has moved for a payment, refund or withdrawal, with everything that operators have booked.
-- Null if nothing was ever posted for it. A booking in another currency leaves the amount as it was.
create or replace function tekil.moved_minor(id uuid) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    own record;
    booked bigint;
begin
    select id as payment_id, p.currency, case p.status when 'Completed' then coalesce(p.captured_minor, p.amount_minor) + tekil.resolved_excess(id)
                                               else tekil.late_charge_minor(id) end as minor
      into own from tekil.payment p where p.operation_id = id;
    if not found then
        select f.operation_id as payment_id, f.currency,
               case when f.reversed_at is not null then 0 when f.status = 'Completed' then f.amount_minor end as minor
          into own from tekil.refund f where f.refund_id = id;
    end if;
    if not found then
        return (select tekil.withdrawn_minor(id) from tekil.withdrawal_posting p where p.withdrawal_id = id limit 1);
    end if;
    select sum(case when f.reversed_at is not null then 0 when id = own.payment_id then b.amount_minor else -b.amount_minor end) into booked
      from tekil.case_booking b left join tekil.refund f on f.refund_id = b.refund_id
     where b.operation_id = own.payment_id and b.movement in ('amount ' || id, 'decline ' || id, 'late refund ' || id)
       and not exists (select from tekil.case_booking o where o.operation_id = b.operation_id and o.movement = b.movement and o.currency <> own.currency);
    return coalesce(own.minor + booked, own.minor, booked);
end
$$;
revoke all on function tekil.moved_minor from public;
grant execute on function tekil.moved_minor to tekil_engine;
