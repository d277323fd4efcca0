-- needs: cost/payment_cost
-- Why a locked payment cannot be refunded by this amount, or null: not_completed | exceeds.
create or replace function tekil.refund_refusal(paid tekil.payment, amount_minor bigint, by_merchant boolean) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare -- a merchant cannot see a panel refund that awaits booking; operators get a warning instead
    unbooked constant bigint := (select c.at_risk_minor from tekil.reconciliation_case c
                                  where by_merchant and c.kind = 'unexpected_refund' and c.state = 'open' and c.subject = paid.operation_id);
begin
    return case when paid.status <> 'Completed' then 'not_completed'
                when (amount_minor between 1 and (tekil.payment_cost(paid)).refundable_minor - coalesce(unbooked, 0)) is not true then 'exceeds' end;
end
$$;
revoke all on function tekil.refund_refusal from public;
grant execute on function tekil.refund_refusal to tekil_engine;
