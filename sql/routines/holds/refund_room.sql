-- needs: bookings/case_movements holds/holds_money cost/payment_cost disputes/charged_back
-- What a payment has left for new refunds once disputes and open cases are deducted. Negative if its open refunds no longer fit.
create or replace function tekil.refund_room(paid tekil.payment) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    open_minor constant bigint := paid.refund_held_minor;
begin
    paid.refund_held_minor := 0;
    paid.charged_back_minor := tekil.charged_back(paid);
    return (tekil.payment_cost(paid)).refundable_minor - open_minor - (
        select coalesce(sum(coalesce(h.wanted_minor, case c.kind when 'unexpected_refund' then c.at_risk_minor else (
                   select -sum(m.amount_minor) from tekil.case_movements(c) m
                    where tekil.holds_money(c.kind) and m.amount_minor < 0 and m.currency = paid.currency) end)), 0)
          from tekil.reconciliation_case c left join tekil.case_hold h on h.case_id = c.case_id and h.account_id = paid.collection_account_id
         where c.operation_id = paid.operation_id and c.resolved_at is null and c.kind <> 'chargeback');
end
$$;
revoke all on function tekil.refund_room from public;
grant execute on function tekil.refund_room to tekil_engine;
