-- needs: payments/charge_reference
-- Whether the ledger has the decline of a payment's extra charge with this reference.
create or replace function tekil.is_declined_duplicate(payment uuid, reported text) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return (select sum(b.amount_minor) < 0 from tekil.case_booking b
             where b.operation_id = payment and b.movement = 'declined duplicate ' || tekil.charge_reference(payment, reported)) is true;
end
$$;
revoke all on function tekil.is_declined_duplicate from public;
grant execute on function tekil.is_declined_duplicate to tekil_engine;
