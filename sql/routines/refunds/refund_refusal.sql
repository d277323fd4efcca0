-- needs: cost/payment_cost holds/refund_room
-- Why a locked payment cannot be refunded by this amount, or null: not_completed | exceeds. The same holds for operators.
create or replace function tekil.refund_refusal(paid tekil.payment, amount_minor bigint, by_merchant boolean) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    perform from tekil.reconciliation_case c where c.operation_id = paid.operation_id;
    return case when paid.status <> 'Completed' then 'not_completed'
                when (amount_minor between 1 and case when found then tekil.refund_room(paid)
                                                      else (tekil.payment_cost(paid)).refundable_minor end) is not true then 'exceeds' end;
end
$$;
revoke all on function tekil.refund_refusal from public;
grant execute on function tekil.refund_refusal to tekil_engine;
