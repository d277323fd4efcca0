-- needs: stages/set_reference
-- Records that the provider holds the money of an Unknown payment. The provider gave no expiry for a new hold, so the default of seven
-- days counts from the payment's creation. The caller holds the payment.
create or replace function tekil.confirm_hold(held tekil.payment, reference text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    deadline constant timestamptz := held.created_at + interval '7 days';
begin
    update tekil.staged_payment s
       set reached = 'Authorized', doubt = null, redirect_url = null, authorized_until = deadline, warn_at = deadline - interval '24 hours',
           inquiry_at = null, is_prompted = false
     where s.payment_id = held.operation_id and s.reached <> 'Authorized';
    perform tekil.set_reference(held, reference) where found;
    update tekil.staged_payment s set overdue_at = s.authorized_until where s.payment_id = held.operation_id;
end
$$;
revoke all on function tekil.confirm_hold from public;
grant execute on function tekil.confirm_hold to tekil_engine;
