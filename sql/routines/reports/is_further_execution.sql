-- needs: bookings/is_declined_duplicate bookings/is_denial bookings/case_report
-- For an operation whose outcome was revised: whether a reference is another than those of the reports that revised it.
create or replace function tekil.is_further_execution(owner_id uuid, reported text, is_reversed boolean) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return (select bool_and(r.kind <> 'duplicate_charge') is not true from tekil.case_report r
             where r.kind in ('duplicate_charge', 'late_capture', 'late_decline', 'refund_contradicted', 'withdrawal_contradicted')
               and (is_reversed or not tekil.is_denial(r.facts)) and r.subject = owner_id and r.reference = tekil.charge_reference(owner_id, reported))
        or tekil.is_declined_duplicate(owner_id, reported);
end
$$;
revoke all on function tekil.is_further_execution from public;
grant execute on function tekil.is_further_execution to tekil_engine;
