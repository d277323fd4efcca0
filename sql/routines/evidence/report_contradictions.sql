-- needs: cases/open_subject_cases
-- The provider could not find these payments or refunds. Each Unknown one that it had reported as pending gets a case;
-- the other kinds of report have opened their own.
create or replace function tekil.report_contradictions(ids uuid[], instance uuid) returns void
    language sql
    set search_path = pg_catalog
as $$
    select tekil.open_subject_cases('{report_contradicted}', array[p.operation_id], array[r.operation_id], null, '{not_found}',
               array[jsonb_strip_nulls(jsonb_build_object('code', r.code, 'providerReference', r.reference,
                   'refundId', f.refund_id, 'atRiskMinor', f.amount_minor))], instance)
      from tekil.provider_report r
      left join tekil.refund f on f.refund_id = r.operation_id
      join tekil.payment p on p.operation_id = coalesce(f.operation_id, r.operation_id)
     where r.operation_id = any (ids) and r.code = 'pending' and coalesce(f.status, p.status) = 'Unknown'
$$;
revoke all on function tekil.report_contradictions(uuid[], uuid) from public;
grant execute on function tekil.report_contradictions(uuid[], uuid) to tekil_engine;
