-- needs: console/version evidence/outcome_evidence
-- Everything that bears on the outcome of a payment, refund or withdrawal. See tekil.outcome_evidence.
create function console.outcome_evidence(operation_id uuid) returns jsonb
    language sql stable strict security definer
    set search_path = pg_catalog
as $$
    select tekil.outcome_evidence(operation_id)
$$;
revoke all on function console.outcome_evidence(uuid) from public;
grant execute on function console.outcome_evidence(uuid) to tekil_support, tekil_auditor, tekil_admin;
