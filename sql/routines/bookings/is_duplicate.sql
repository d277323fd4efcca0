-- needs: bookings/case_report payments/charge_reference
-- Whether this reference is that of a payment's second charge. A Failed payment's first charge is its earliest late one.
create or replace function tekil.is_duplicate(payment uuid, reference text) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.reconciliation_case_fact f join tekil.payment p on p.operation_id = payment
                    where f.kind = 'duplicate_charge' and f.subject = payment and f.truth = tekil.charge_reference(payment, reference)
                      and f.truth is distinct from p.provider_reference and not f.is_voided)
        or (tekil.charge_reference(payment, reference) in (
                select r.reference from tekil.case_report r where r.kind = 'late_capture' and r.subject = payment and r.reference is not null
                 order by r.at, r.truth offset 1)) is true;
end
$$;
revoke all on function tekil.is_duplicate from public;
grant execute on function tekil.is_duplicate to tekil_engine;
