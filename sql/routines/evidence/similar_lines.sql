-- needs: evidence/is_near evidence/outcome_subject
-- Up to three settlement lines that name no operation and may be this one: of the same provider and amount, and close in time.
-- They include every suggested match, and also lines of held files, refunds and withdrawals, which get no suggestion.
-- A line is left out once it is matched or refunded, or its suggestion is rejected. Closing its case or posting it to suspense does not
-- say whose money it is.
create or replace function tekil.similar_lines(subject tekil.outcome_subject) returns setof jsonb
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    is_undecided constant boolean := subject.status = 'Unknown'
        or subject.failure_code in ('not_charged', 'not_refunded', 'not_paid', 'not_executed');
begin
    return query
    select jsonb_build_object('source', 'suggested_match', 'supports', 'happened', 'key', 'line ' || l.line_id, 'file', f.name,
               'physicalLine', l.physical_line, 'providerReference', l.provider_ref, 'amountMinor', abs(l.amount_minor),
               'currency', l.currency, 'day', coalesce(l.booking_date, l.event_at::date, f.imported_at::date), 'page', 'reconciliation',
               'recordId', coalesce('case/' || c.case_id, 'file/' || f.file_id),
               'isPosted', (select true from tekil.case_booking b where b.case_id = c.case_id limit 1))
      from (select * from tekil.settlement_line x
             where subject.object <> 'withdrawal' and x.payment_id is null and x.kind in ('sale', 'refund')
               and x.provider_id = subject.provider_id and x.currency = subject.currency
               and x.amount_minor = case subject.object when 'refund' then -1 else 1 end * subject.effective_minor
               and x.kind = case subject.object when 'refund' then 'refund' else 'sale' end
            union all
            select * from tekil.settlement_line x
             where subject.object = 'refund' and x.payment_id = subject.payment_id and x.refund_id is null and x.kind in ('refund', 'void')
               and abs(x.amount_minor) = subject.amount_minor
            union all
            select * from tekil.settlement_line x
             where subject.object = 'withdrawal' and x.withdrawal_id is null and x.kind = 'withdrawal' and x.provider_id = subject.provider_id
               and (x.currency, abs(x.amount_minor)) = (subject.currency, subject.amount_minor)
            offset 0) l
     cross join lateral (select * from tekil.settlement_file x where x.file_id = l.file_id offset 0) f
      left join lateral (select * from tekil.settlement_proposal x where x.line_id = l.line_id and x.payment_id = subject.id offset 0) p on true
      left join lateral (select x.case_id from tekil.reconciliation_case x
                          where x.operation_id is null and x.line_id = l.line_id
                            and x.subject = case l.occurrence when 1 then l.line_key else md5(l.line_key || ' ' || l.occurrence)::uuid end
                          order by x.case_id desc limit 1) c on true
     where tekil.is_near(l.event_at, subject.operation, subject.sent_at) is not false
       and case when p.proposal_id is not null then p.outcome is null
                else is_undecided and (l.event_at is not null or f.imported_at >= subject.sent_at) end
       and not exists (select from tekil.action_request r where r.object_id = c.case_id::text and r.kind = 'return_charge' and r.state = 'executed')
       and not exists (select from tekil.settlement_match m where m.line_id = l.line_id)
     order by l.line_id limit 3;
end
$$;
revoke all on function tekil.similar_lines from public;
