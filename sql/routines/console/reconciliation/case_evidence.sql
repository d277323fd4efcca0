-- needs: console/version evidence/similar_operations
-- The operations that a case's settlement line may be, in the form of console.outcome_evidence; null if there are none.
create function console.case_evidence(of_case bigint) returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select nullif(coalesce(jsonb_agg(jsonb_build_object('source', 'suggested_payment', 'supports', 'happened', 'invoice', y.invoice_id,
               'status', coalesce(y.stage, y.status), 'page', 'record', 'recordId', y.operation_id) order by p.proposal_id), '[]')
           || to_jsonb(array(select tekil.similar_operations(of_case))), '[]')
      from tekil.reconciliation_case c
      join tekil.settlement_proposal p on p.line_id = c.line_id and p.outcome is null
      join tekil.payment y on y.operation_id = p.payment_id
     where c.case_id = of_case and not exists (select from tekil.settlement_match m where m.line_id = p.line_id)
       and not exists (select from tekil.settlement_match m where m.leg_id = p.payment_id)
$$;
revoke all on function console.case_evidence(bigint) from public;
grant execute on function console.case_evidence(bigint) to tekil_support, tekil_auditor, tekil_admin;
