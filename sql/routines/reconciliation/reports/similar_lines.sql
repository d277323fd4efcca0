-- Settlement lines that name no operation, and the operations that they may be. They are hints for operators, and move
-- no money.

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

-- The reverse of tekil.similar_lines: up to three operations that a case's unmatched line may be, other than its suggested matches.
-- They are Unknown, or operators have resolved them as executed and they have no line yet.
create or replace function tekil.similar_operations(of_case bigint) returns setof jsonb
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    l constant tekil.settlement_line := (
        select x from tekil.reconciliation_case c join tekil.settlement_line x using (line_id)
         where c.case_id = of_case and c.state = 'open' and c.kind in ('unexpected_charge', 'unexpected_refund', 'unexpected_withdrawal')
           and x.kind in ('sale', 'refund', 'withdrawal') and not exists (select from tekil.settlement_match m where m.line_id = x.line_id));
begin
    return query
    select jsonb_build_object('source', 'similar_operation', 'supports', 'happened', 'invoice', s.name, 'status', s.status, 'page', 'record', 'recordId', s.id)
      from (select case r.kind when 'capture' then r.payment_id else r.operation_id end from tekil.idempotency_record r
             where r.status = 'Unknown' and r.provider_id = l.provider_id and r.amount_minor = abs(l.amount_minor)
            union
            select id from tekil.action_request q, tekil.uuid_of(q.object_id) id
             where q.kind in ('resolve_charged', 'resolve_refunded', 'resolve_paid') and q.state = 'executed' and q.amount_minor = abs(l.amount_minor)
               and not exists (select from tekil.settlement_match m where m.leg_id = id)
               and not exists (select from tekil.settlement_line x where x.withdrawal_id = id)) o (id)
     cross join lateral (select * from tekil.outcome_subject x where x.id = o.id offset 0) s
     where l.line_id is not null and s.provider_id = l.provider_id
       and s.currency = l.currency and s.object = replace(l.kind, 'sale', 'payment') and (l.payment_id <> s.payment_id) is not true
       and coalesce(tekil.is_near(l.event_at, s.operation, s.sent_at), s.sent_at <= (select f.imported_at from tekil.settlement_file f where f.file_id = l.file_id))
       and not exists (select from tekil.settlement_proposal p where p.line_id = l.line_id and p.payment_id = s.id)
     order by s.status <> 'Unknown', s.sent_at, s.id limit 3;
end
$$;

-- Whether a settlement line's time fits an operation's. A customer may pay on a page, and a bank may book a refund or withdrawal, days after
-- the request.
create or replace function tekil.is_near(event_at timestamptz, operation text, sent_at timestamptz) returns boolean
    language sql stable parallel safe
    return event_at between sent_at - interval '1 day' and sent_at + case when operation in ('payment', 'capture') then interval '1 day' else '8 days' end;
