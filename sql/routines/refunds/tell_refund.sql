-- needs: refunds/refund_change operations/record_changes
-- Records a change that operators made to a refund. The caller holds its payment.
create or replace function tekil.tell_refund(told tekil.refund, instance uuid, facts jsonb, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    change tekil.change_row[];
begin
    update tekil.payment p set message_sequence = p.message_sequence + (told.charge_reference is null)::int
      from tekil.currency u where p.operation_id = told.operation_id and u.code = told.currency
    returning array[tekil.refund_change(told, u.exponent, p.idempotency_key, p.message_sequence, null, null, facts)] into change;
    perform tekil.record_changes(change, instance, moment);
end
$$;
revoke all on function tekil.tell_refund from public;
grant execute on function tekil.tell_refund to tekil_engine;
