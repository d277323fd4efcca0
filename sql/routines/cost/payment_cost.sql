-- needs: cost/extra_charges bookings/resolved_excess
-- What a payment cost its customer, in the payment's currency. Every display and refund limit takes its figures from here.
--   charged     the payment's own charge, with the posted adjustments; for a payment that is not Completed, the amount asked for
--   refunded    what the provider returned of that charge
--   extra       charges beside it (tekil.extra_charges), and what of them was refunded or charged back
--   net         what the customer has paid in the end
--   refundable  what a new refund may have: at most what the merchant was credited, and what the customer still pays
create or replace function tekil.payment_cost(paid tekil.payment, out charged_minor bigint, out adjusted_minor bigint,
    out refunded_minor bigint, out refund_held_minor bigint, out charged_back_minor bigint, out extra_charges int,
    out extra_minor bigint, out extra_refunded_minor bigint, out net_minor bigint, out refundable_minor bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    credited constant bigint := coalesce(paid.captured_minor, paid.amount_minor);
    own_amount constant text := 'amount ' || paid.operation_id;
    of_refunds bigint;
    of_extra_charges bigint;
begin
    select 0, 0, 0, 0, 0, 0 into adjusted_minor, of_refunds, extra_charges, extra_minor, extra_refunded_minor, of_extra_charges
     where not exists (select from tekil.case_booking b where b.operation_id = paid.operation_id)
       and not exists (select from tekil.reconciliation_case c where c.operation_id = paid.operation_id);
    if not found then
        -- A charge in another currency is posted as the whole amount back and another one taken, which is no smaller charge.
        select coalesce(sum(b.amount_minor) filter (where b.movement = 'decline ' || paid.operation_id), 0)
                   + case when bool_or(b.movement = own_amount and b.currency <> paid.currency) then 0
                          else coalesce(sum(b.amount_minor) filter (where b.movement = own_amount), 0) end,
               coalesce(sum(b.amount_minor) filter (where b.currency = paid.currency and b.movement <> own_amount
                                                      and b.movement ~ 'refund |^amount |^returned '), 0)
          into adjusted_minor, of_refunds
          from tekil.case_booking b where b.operation_id = paid.operation_id and b.kind = 'adjustment' and b.refund_id is null;
        select count(*), coalesce(sum(x.amount_minor) filter (where x.currency = paid.currency), 0),
               coalesce(sum(x.amount_minor) filter (where x.currency = paid.currency and x.status in ('refunded', 'charged_back')), 0),
               coalesce(sum(x.amount_minor) filter (where x.currency = paid.currency and x.is_return_posted), 0)
          into extra_charges, extra_minor, extra_refunded_minor, of_extra_charges from tekil.extra_charges(paid) x;
    end if;
    adjusted_minor := adjusted_minor + tekil.resolved_excess(paid.operation_id);
    charged_minor := credited + adjusted_minor;
    refunded_minor := paid.refunded_minor - of_refunds - of_extra_charges;
    refund_held_minor := paid.refund_held_minor;
    charged_back_minor := paid.charged_back_minor;
    net_minor := case paid.status when 'Completed' then charged_minor else 0 end - refunded_minor - charged_back_minor
                 + extra_minor - extra_refunded_minor;
    refundable_minor := greatest(0, least(credited - paid.refunded_minor, charged_minor - refunded_minor)
                                    - refund_held_minor - charged_back_minor);
end
$$;
revoke all on function tekil.payment_cost(tekil.payment) from public;
grant execute on function tekil.payment_cost(tekil.payment) to tekil_engine;
