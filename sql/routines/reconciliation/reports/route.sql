-- Every provider report is judged by its row in tekil.report_rule, kept as evidence, and then applied or turned into a
-- case. See docs/provider-reports.md.

-- Judges reports, keeps them as evidence, and returns what follows besides the end of their own operations: the steps that they end,
-- the moves of staged payments, and the contradictions. The caller holds the records and the payments.
create or replace function tekil.route_reports(reports tekil.finish_row[], answers text[], details text[], instance uuid, moment timestamptz,
    out steps tekil.finish_row[], out moves tekil.stage_move[], out contradictions tekil.report_row[])
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    r tekil.finish_row;
    step tekil.finish_row;
    judged tekil.report_row;
    source text;
    followed tekil.finish_row[] := '{}';
begin
    foreach r in array reports loop
        source := case when r.code = 'settlement' then 'file' when r.asked then 'update' else 'response' end;
        judged := tekil.judge_report(r.operation_id, r.outcome, r.code, r.reference, answers[r.arrival], details[r.arrival]::jsonb);
        if judged.applies_to = 'payment' then
            perform tekil.keep_report(judged, source);
            r.operation_id := judged.owner_id;
            if judged.kind = 'cancellation' then
                r.outcome := 'lapsed';
            elsif judged.report <> 'declined' then -- the capture's amount need not be the payment's
                r.outcome := 'unknown';
                r.code := 'amount_mismatch';
                details[r.arrival] := jsonb_strip_nulls(jsonb_build_object('chargedMinor', judged.amount_minor));
            end if;
            judged := tekil.judge_report(r.operation_id, r.outcome, r.code, r.reference, answers[r.arrival], details[r.arrival]::jsonb);
        end if;
        perform tekil.keep_report(judged, source);
        judged.arrival := r.arrival;
        if judged.verdict = 'contradiction' then
            contradictions := contradictions || judged;
        end if;
        continue when judged.kind is distinct from 'staged' or judged.state in ('Processing', 'Unknown', 'Pending');
        if details[r.arrival]::jsonb ?| '{lastDeclineCode,pendingReason}' then
            perform tekil.follow_page(judged, details[r.arrival]::jsonb, moment);
        end if;
        if judged.applies_to = 'step' then
            step := tekil.decided_row(judged.step_id, 'Completed');
            select r.arrival, 'captured', r.reference, true into step.arrival, step.outcome, step.reference, step.asked;
            steps := steps || step;
        end if;
        -- An open capture may have come before its hold expired, so tekil.hold_has_ended applies that only if the capture fails.
        if judged.verdict = 'apply' and judged.report <> 'extended' and judged.state <> 'Capturing'
           or judged.report = 'other_amount' and judged.state in ('AwaitingCustomer', 'Authorized', 'Canceling') then
            followed := followed || r;
        elsif judged.verdict <> 'contradiction' then
            perform tekil.refresh_stage(judged, details[r.arrival]::jsonb, moment);
        end if;
    end loop;
    moves := array(select tekil.follow_provider(followed, details, instance, moment) where cardinality(followed) > 0);
end
$$;
grant execute on function tekil.route_reports to tekil_engine;

-- Names the report in an outcome of tekil.finish_operations, and finds its rule. The verdict is null if the outcome says nothing about
-- the operation, as after a timeout. `detail` is described in tekil.follow_provider.
create or replace function tekil.judge_report(id uuid, outcome text, code text default null, reference text default null,
    answer text default null, detail jsonb default null) returns tekil.report_row
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    known record := tekil.known_state(id);
    staged constant tekil.staged_payment := known.staged;
    judged tekil.report_row;
    is_other boolean := reference <> known.reference;
begin
    if reference is not null and (known.state = 'PaidLate' or known.state = 'Reversed' and is_other is not false) then
        is_other := tekil.is_further_execution(known.owner_id, reference, known.state = 'Reversed');
    elsif is_other and known.kind = 'staged' then
        is_other := (select true from tekil.charge_alias a where a.operation_id = id and a.alias = judge_report.reference limit 1) is null;
    end if;
    -- The ledger has the sum of a withdrawal's payments, and a report is about one of them.
    if known.kind = 'withdrawal' and known.expected_minor > known.requested_minor and is_other is not true then
        known.expected_minor := coalesce((
            select min(p.amount_minor) filter (where coalesce(p.reference = judge_report.reference, p.is_main))
              from tekil.withdrawal w, tekil.withdrawal_payments(w, 0, null) p
             where w.withdrawal_id = id and not p.is_declined having sum(p.amount_minor) = known.expected_minor), known.expected_minor);
    end if;
    if outcome = 'captured' then
        judged.amount_minor := known.requested_minor + coalesce((detail ->> 'surchargeMinor')::bigint, 0);
    elsif code = 'amount_mismatch' then
        judged.amount_minor := coalesce((detail ->> 'chargedMinor')::bigint, (
            select m.amount_minor from tekil.reported_money(answer) m
             where m.currency = known.currency and answer !~ '"status"\s*:\s*"(returned|authorized)"'));
    end if;
    judged.report := case
        when outcome in ('declined', 'refused') then 'declined'
        -- Only holds and pages end this way, so it cannot end anything else. It does contradict money that has moved.
        when outcome = 'lapsed' and known.kind <> 'staged' then case when known.state not in ('Processing', 'Unknown', 'Pending') then 'declined' end
        -- Only the rest of a hold that was captured in part.
        when outcome = 'lapsed' and known.requested_minor <> 2 * known.expected_minor
             and (select m.amount_minor from tekil.reported_money(answer) m) = known.requested_minor - known.expected_minor then 'other_lapsed'
        -- Under an Unknown capture, an expiry that names no other hold is this hold's.
        when outcome = 'lapsed' and known.state = 'Capturing' and is_other is not true
             and (select s.status from tekil.payment_step s where s.operation_id = known.step_id) = 'Unknown' then outcome
        when outcome = 'lapsed' then case when answer ~ '"status"\s*:\s*"canceled"' or reference = known.reference and staged.return_url is null
                                          then outcome else 'other_lapsed' end
        when outcome in ('not_found', 'awaiting', 'returned', 'refunded') then outcome
        when outcome = 'authorized' then case when staged.authorized_until is null then outcome when is_other then 'other_hold'
            when tekil.provider_deadline(detail ->> 'until', null) > staged.authorized_until + interval '1 minute' then 'extended' else outcome end
        when code = 'pending' then code
        when judged.amount_minor = known.expected_minor or outcome = 'captured' and is_other and known.state <> 'Capturing'
             or known.state = 'PaidLate' and is_other and code = 'amount_mismatch'
             or detail ? 'surchargeMinor' and known.state not in ('Completed', 'PaidLate')
             -- A hold may be captured in part at the provider, or by a capture that a restore has lost.
             or staged.is_manual and judged.amount_minor between 1 and known.requested_minor
                and known.state in ('AwaitingCustomer', 'Authorized', 'Canceling', 'Mismatched')
            then case when is_other then 'other_reference' else 'executed' end
        when outcome = 'captured' or code = 'amount_mismatch' then 'other_amount' end;
    judged.owner_id := known.owner_id;
    judged.object_id := id;
    judged.step_id := known.step_id;
    judged.kind := known.kind;
    -- A further payment outlives the first one's decline or return, and can fail in turn.
    judged.state := case when known.state in ('Reversed', 'Returned') and judged.report in ('declined', 'lapsed', 'returned')
                          and tekil.is_booked_duplicate(known.owner_id, id, reference) then 'PaidLate' else known.state end;
    judged.reference := reference;
    return case when judged.report is null or judged.kind is null then judged else tekil.with_rule(judged) end;
end
$$;
grant execute on function tekil.judge_report to tekil_engine;

-- The rule for a settlement line that lists an operation as executed. A basket item's line stands for its whole charge.
create or replace function tekil.judge_line(id uuid, l tekil.settlement_line, reference text) returns tekil.report_row
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return tekil.judge_report(id, 'unknown', 'amount_mismatch', reference, null, (
        select jsonb_build_object('chargedMinor', coalesce((
                   select round(sum(i.exact_minor))::bigint from tekil.item_lines(l.payment_id, l.file_id) i
                    where l.kind = 'sale' and l.other_refs ? 'itemRemainder' and i.is_sale and i.provider_ref = l.provider_ref), abs(l.amount_minor)))
          from tekil.operation o where o.operation_id = id and o.currency = l.currency limit 1));
end
$$;
grant execute on function tekil.judge_line to tekil_engine;

-- Completes a report from tekil.report_rule. There is no default rule.
create or replace function tekil.with_rule(judged tekil.report_row) returns tekil.report_row
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    select u.verdict, u.case_kind, u.applies_to into judged.verdict, judged.case_kind, judged.applies_to
      from tekil.report_rule u where (u.kind, u.state, u.report) = (judged.kind, judged.state, judged.report);
    if not found then
        raise exception 'no rule for the report % about a % in state %', judged.report, judged.kind, judged.state using errcode = 'P0001';
    end if;
    return judged;
end
$$;
grant execute on function tekil.with_rule to tekil_engine;

-- An operation's row of tekil.report_rule, with the amount and the reference that a report must have to agree with it.
-- The first step of a staged payment stands for the whole payment. All members are null for an unknown id.
create or replace function tekil.known_state(id uuid, out kind text, out state text, out owner_id uuid, out step_id uuid,
    out requested_minor bigint, out expected_minor bigint, out currency text, out reference text, out staged tekil.staged_payment)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    step tekil.payment_step;
    is_reversed boolean;
    moved bigint;
begin
    select case when p.stage is null then 'charge' else 'staged' end, p.status, id, p.amount_minor, coalesce(p.captured_minor, p.amount_minor),
           p.currency, p.provider_reference
      into kind, state, owner_id, requested_minor, expected_minor, currency, reference from tekil.payment p where p.operation_id = id;
    if not found then
        select o.kind, o.status, coalesce(o.payment_id, id), o.amount_minor, o.amount_minor, o.currency, o.provider_reference, o.is_reversed
          into kind, state, owner_id, requested_minor, expected_minor, currency, reference, is_reversed
          from tekil.operation o where o.operation_id = id limit 1;
    elsif kind = 'staged' then
        select * into staged from tekil.staged_payment s where s.payment_id = id;
        select * into step from tekil.payment_step s where s.payment_id = id and s.completed_at is null;
        step_id := step.operation_id;
        state := case when state = 'Failed' and staged.authorized_until is not null then 'Released' when state <> 'Processing' then state
                      when step.kind = 'capture' then 'Capturing' when step.kind = 'cancellation' then 'Canceling'
                      when step_id = id then step.status when staged.doubt = 'amount_mismatch' then 'Mismatched' else staged.reached end;
    end if;
    if state = 'Unknown' then
        state := coalesce((select 'Pending' from tekil.provider_report r where r.operation_id = id and r.code = 'pending'), state);
    elsif kind = 'withdrawal' and is_reversed then
        state := 'Returned';
    elsif state in ('Completed', 'Failed', 'Released') and kind not in ('capture', 'cancellation') then
        if reference is null and state = 'Completed' then -- operators resolved it, so the first report since names it
            reference := (select r.reference from tekil.judged_report r
                           where r.owner_id = known_state.owner_id and r.object_id = id and r.report = 'executed' and r.reference is not null order by r.at limit 1);
        end if;
        moved := tekil.moved_minor(id);
        expected_minor := case when moved > 0 then moved else expected_minor end;
        state := case when moved is null then state when moved <= 0 then 'Reversed'
                      when state = 'Completed' and is_reversed is not true then state else 'PaidLate' end;
    end if;
end
$$;
grant execute on function tekil.known_state to tekil_engine;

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
grant execute on function tekil.is_further_execution to tekil_engine;

-- Whether the ledger has a further execution of an operation under this reference.
create or replace function tekil.is_booked_duplicate(owner_id uuid, id uuid, reported text) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return (select sum(b.amount_minor) < 0 from tekil.case_booking b left join tekil.refund f using (refund_id)
             where b.operation_id = owner_id and b.movement = concat_ws(' ', 'second refund', id, reported) and f.reversed_at is null) is true
        or tekil.is_duplicate(id, reported) and exists (
               select from tekil.case_report r join tekil.case_booking b using (case_id)
                where r.kind in ('duplicate_charge', 'late_capture') and r.subject = id and r.reference = tekil.charge_reference(id, reported))
        or tekil.withdrawn_minor(id) > 0 and exists (select from tekil.withdrawal w, tekil.withdrawal_payments(w, null, null) p
                                                      where w.withdrawal_id = id and p.reference = reported and not p.is_main);
end
$$;
grant execute on function tekil.is_booked_duplicate to tekil_engine;

-- Keeps a judged report as evidence, unless it equals the previous one of its owner, as the results of polling do.
-- Sources: response | update (an event or a status inquiry) | file.
create or replace function tekil.keep_report(judged tekil.report_row, source text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.judged_report (owner_id, object_id, kind, state, report, verdict, source, reference, amount_minor, at)
    select judged.owner_id, judged.object_id, judged.kind, judged.state, judged.report, judged.verdict, source, judged.reference,
           judged.amount_minor, clock_timestamp()
     where judged.verdict is not null and (
           select (k.object_id, k.state, k.report, k.source, k.reference, k.amount_minor)
                  is not distinct from (judged.object_id, judged.state, judged.report, keep_report.source, judged.reference, judged.amount_minor)
             from tekil.judged_report k where k.owner_id = judged.owner_id order by k.at desc limit 1) is not true;
end
$$;
grant execute on function tekil.keep_report to tekil_engine;

-- A provider's report with its rule. The owner is its payment or withdrawal, and step_id that payment's open step.
create type tekil.report_row as (
    arrival bigint, owner_id uuid, object_id uuid, step_id uuid, kind text, state text, report text, verdict text,
    case_kind text, applies_to text, reference text, amount_minor bigint);
