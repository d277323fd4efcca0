-- needs: console/payments/payment_transactions
-- The ids under which a record of any kind is posted, if it is.
create function console.record_transactions(id uuid) returns setof uuid
    language plpgsql stable security definer rows 2
    set search_path = pg_catalog
as $$
begin
    return query
    select t from console.payment_transactions(id) t
    union select p.transaction_id from tekil.withdrawal_posting p where p.withdrawal_id = id
    union select b.transaction_id from tekil.refund f join tekil.case_booking b on (b.operation_id, b.refund_id) = (f.operation_id, f.refund_id)
           where f.refund_id = id
    union select p.transaction_id from tekil.dispute_posting p where p.dispute_id = id;
end
$$;
revoke all on function console.record_transactions(uuid) from public;
grant execute on function console.record_transactions(uuid) to tekil_support, tekil_auditor, tekil_admin;
