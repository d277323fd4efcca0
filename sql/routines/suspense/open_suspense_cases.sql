-- needs: suspense/assign_suspense cases/open_subject_cases people/uuid_of
-- Gives a case to each entry of a suspense account that was posted at `since` or later and has none. An entry first offsets the
-- open cases of the opposite sign that concern the same payment or reference, as a refund does its extra charge.
create or replace function tekil.open_suspense_cases(account bigint, since timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    entry tekil.ledger_entry;
    origin record;
    other record;
    left_minor bigint;
    share bigint;
    own_subject uuid;
begin
    for entry in select e.* from tekil.ledger_entry e
                  where e.account_id = account and e.posted_at >= since
                    and not exists (select from tekil.suspense_entry s where s.transaction_id = e.transaction_id and s.line = e.line)
                  order by e.posted_at, e.transaction_id, e.line
    loop
        select t.kind, c.case_id, c.kind as case_kind, b.reference, coalesce(p.provider_id, c.provider_id) as provider_id,
               case when p.currency = entry.currency then p.operation_id end as payment,
               array_remove(array[p.operation_id::text, c.subject::text, c.provider_id || ' ' || b.reference,
                   c.provider_id || ' ' || l.provider_ref, c.provider_id || ' ' || l.original_ref], null)
                   || array(select unnest(s.names) from tekil.voided_posting v join tekil.suspense_entry s using (transaction_id)
                             where t.kind = 'void' and t.posted_by = 'request ' || v.request_id) as names
          into origin
          from tekil.ledger_transaction t
          left join tekil.payment p on p.operation_id = t.operation_id
          left join tekil.case_booking b on b.transaction_id = t.transaction_id
          left join tekil.action_request q on q.request_id = tekil.uuid_of(substr(t.posted_by, 9)) and q.kind = 'write_off'
          left join tekil.reconciliation_case c on c.case_id = coalesce(b.case_id, q.object_id::bigint)
          left join tekil.settlement_line l on l.line_id = coalesce(b.line_id, c.line_id)
         where t.transaction_id = entry.transaction_id;
        left_minor := entry.amount_minor;
        for other in select c.case_id, c.at_risk_minor from tekil.reconciliation_case c
                      where c.case_id = any (array(select s.case_id from tekil.suspense_entry s where s.names && origin.names))
                        and c.state = 'open' and c.currency = entry.currency
                        and sign((c.facts ->> 'amountMinor')::numeric) = -sign(entry.amount_minor)
                      order by c.at_risk_minor <> abs(entry.amount_minor), c.case_id
        loop
            share := sign(left_minor) * least(abs(left_minor), other.at_risk_minor);
            perform tekil.assign_suspense(entry, other.case_id, share, origin.names);
            left_minor := left_minor - share;
            exit when left_minor = 0;
        end loop;
        continue when left_minor = 0;
        own_subject := md5('suspense ' || entry.transaction_id || ' ' || entry.line)::uuid;
        perform tekil.open_subject_cases('{suspense}', array[origin.payment], array[own_subject], null, array[entry.transaction_id::text],
            array[jsonb_strip_nulls(jsonb_build_object('transactionId', entry.transaction_id, 'posting', origin.kind,
                'accountId', account, 'sourceCaseId', origin.case_id, 'sourceCaseKind', origin.case_kind,
                'providerId', origin.provider_id, 'providerReference', origin.reference, 'amountMinor', left_minor,
                'atRiskMinor', abs(left_minor), 'currency', entry.currency))], '00000000-0000-0000-0000-000000000000');
        perform tekil.assign_suspense(entry, c.case_id, left_minor, origin.names)
           from tekil.reconciliation_case c where c.kind = 'suspense' and c.subject = own_subject and c.state = 'open';
    end loop;
end
$$;
revoke all on function tekil.open_suspense_cases(bigint, timestamptz) from public;

-- Earlier releases posted to suspense without a case.
select tekil.open_suspense_cases(a.account_id, '-infinity') from tekil.account a where a.kind = 'system' and a.purpose = 'suspense';
