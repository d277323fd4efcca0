-- needs: operations/finish_row operations/operation operations/outcome_name secrets/mask_payment_method
-- An outcome as the facts of a case.
create or replace function tekil.report_facts(r tekil.finish_row, answer text) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (
        select jsonb_strip_nulls(jsonb_build_object('attempt', r.attempt, 'proof', tekil.outcome_name(o.kind, r.outcome), 'code', r.code,
                   'httpStatus', r.http_status, 'providerReference', r.reference, 'answer', left(tekil.mask_payment_method(answer), 2000),
                   'asked', nullif(r.asked, false)))
               || case o.operation_id when o.payment_id then '{}' else jsonb_build_object(o.kind || 'Id', o.operation_id, o.kind || 'Status', o.status,
                      'amountMinor', o.amount_minor, 'atRiskMinor', o.amount_minor) end
               || case when o.payment_id is null then jsonb_build_object('providerId', o.provider_id, 'currency', o.currency) else '{}' end
          from tekil.operation o where o.operation_id = r.operation_id limit 1);
end
$$;
revoke all on function tekil.report_facts from public;
grant execute on function tekil.report_facts to tekil_engine;
