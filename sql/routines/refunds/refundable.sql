-- needs: cost/payment_cost holds/refund_room
-- The amount of a full refund: what tekil.refund_refusal would accept now.
create or replace function tekil.refundable(payment uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select least(tekil.refund_room(p), (tekil.payment_cost(p)).refundable_minor) from tekil.payment p where p.operation_id = payment);
end
$$;
revoke all on function tekil.refundable from public;
grant execute on function tekil.refundable to tekil_engine;
