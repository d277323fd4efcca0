-- needs: cases/open_subject_cases operations/operation
-- The provider could not find these operations. Each Unknown one that it had reported as pending gets a case;
-- the other kinds of report have opened their own.
create or replace function tekil.report_contradictions(ids uuid[], instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.open_subject_cases('{report_contradicted}', array[o.payment_id], array[r.operation_id], null, '{not_found}',
               array[jsonb_strip_nulls(jsonb_build_object('code', r.code, 'providerReference', r.reference,
                   'refundId', case o.kind when 'refund' then o.operation_id end,
                   'atRiskMinor', case when o.operation_id <> o.payment_id then o.amount_minor end))
                     || case o.kind when 'withdrawal' then jsonb_build_object('withdrawalId', o.operation_id, 'providerId', o.provider_id,
                            'atRiskMinor', o.amount_minor, 'currency', o.currency) else '{}' end], instance)
      from tekil.provider_report r
     cross join lateral (select * from tekil.operation x where x.operation_id = r.operation_id limit 1) o
     where r.operation_id = any (ids) and r.code = 'pending' and o.status = 'Unknown';
end
$$;
revoke all on function tekil.report_contradictions(uuid[], uuid) from public;
grant execute on function tekil.report_contradictions(uuid[], uuid) to tekil_engine;
