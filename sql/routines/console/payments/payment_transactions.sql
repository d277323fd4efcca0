-- needs: console/version
-- The ids under which a payment's charge, refunds, adjustments and chargebacks are posted, if they are.
create function console.payment_transactions(operation uuid) returns setof uuid
    language sql stable security definer rows 2
    set search_path = pg_catalog
as $$
    select operation
    union select r.refund_id from tekil.refund r where r.operation_id = operation
    union select b.transaction_id from tekil.case_booking b where b.operation_id = operation
    union select p.transaction_id from tekil.dispute d join tekil.dispute_posting p using (dispute_id) where d.operation_id = operation
$$;
revoke all on function console.payment_transactions(uuid) from public;
grant execute on function console.payment_transactions(uuid) to tekil_support, tekil_auditor, tekil_admin;
