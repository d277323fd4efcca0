-- needs: operations/accept_claims cases/open_cases operations/outcome_name
-- Accepts a claim that was not accepted at the restore point. One that cannot be accepted now may have been executed since:
-- it is parked with a case, and the result is false. Closing the case frees its key.
create or replace function tekil.restore_claim(claim tekil.idempotency_record, instance uuid, seen_outcome text default null)
    returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome text;
begin
    select a.outcome into outcome from tekil.accept_claims(false, array[claim.operation_id], array[claim.lease_epoch], instance) a;
    if (outcome in ('accepted', 'held')) is not true then
        raise exception '%', outcome using errcode = 'P0001'; -- rolls the refusal back
    end if;
    return true;
exception when raise_exception or integrity_constraint_violation then
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = null, locked_until = '9999-12-31 00:00:00+00'
     where r.operation_id = claim.operation_id;
    perform tekil.open_subject_cases(array[case when claim.kind in ('payment', 'authorization', 'checkout') then 'claim' else claim.kind end || '_in_doubt'],
        array[(select p.operation_id from tekil.payment p where p.operation_id = claim.payment_id)], array[claim.operation_id], null,
        '{restore}', array[jsonb_build_object('providerId', claim.provider_id, 'operationReference', claim.operation_id,
            'merchantReference', claim.invoice_id, 'atRiskMinor', claim.amount_minor, 'currency', claim.currency)
            || case when claim.kind in ('payment', 'authorization', 'checkout') then '{}' else jsonb_strip_nulls(jsonb_build_object(claim.kind || 'Id', claim.operation_id,
                   'proof', tekil.outcome_name(claim.kind, seen_outcome), 'code', outcome)) end], instance);
    return false;
end
$$;
revoke all on function tekil.restore_claim from public;
