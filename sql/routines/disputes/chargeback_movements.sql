-- What operators have to book for a payment's disputes, before earlier bookings are deducted. See tekil.case_movements.
-- The disputes of extra charges are a movement of their own, which is booked to suspense.
create or replace function tekil.chargeback_movements(payment uuid) returns table (movement text, amount_minor bigint, currency text)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with own as (select * from tekil.dispute d where d.operation_id = payment)
    select m.movement, sum(m.minor)::bigint, m.currency
      from (select case when d.merchant_id is null then 'extra ' else '' end || 'chargebacks ' || payment, -d.taken_minor, d.currency from own d
            union all
            select 'chargebacks ' || payment, p.amount_minor, p.currency from own d join tekil.dispute_posting p using (dispute_id)
            union all
            -- Earlier bookings count even where no dispute has their currency, or their line had no payment then.
            select b.movement, 0, b.currency from tekil.case_booking b where b.operation_id = payment and b.kind = 'chargeback'
            union all
            select b.movement, 0, b.currency
              from own d
              join tekil.case_booking b on b.provider_id = d.provider_id and b.kind = 'chargeback' and b.operation_id is null
              join tekil.reconciliation_case c on c.case_id = b.case_id and c.line_id = any (d.line_ids)) m (movement, minor, currency)
     group by m.movement, m.currency
$$;
revoke all on function tekil.chargeback_movements(uuid) from public;
