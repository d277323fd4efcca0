-- needs: console/version cost/payment_cost
-- What a payment cost its customer. See tekil.payment_cost.
create function console.payment_cost(operation uuid, out charged_minor bigint, out adjusted_minor bigint,
    out refunded_minor bigint, out refund_held_minor bigint, out charged_back_minor bigint, out extra_charges int,
    out extra_minor bigint, out extra_refunded_minor bigint, out net_minor bigint, out refundable_minor bigint)
    language plpgsql stable security definer cost 1000
    set search_path = pg_catalog
as $$
begin
    select c.* into charged_minor, adjusted_minor, refunded_minor, refund_held_minor, charged_back_minor, extra_charges,
                    extra_minor, extra_refunded_minor, net_minor, refundable_minor
      from tekil.payment p, tekil.payment_cost(p) c where p.operation_id = operation;
end
$$;
revoke all on function console.payment_cost(uuid) from public;
grant execute on function console.payment_cost(uuid) to tekil_support, tekil_auditor, tekil_admin;
