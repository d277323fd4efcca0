-- needs: reports/is_booked_duplicate reports/is_further_execution reports/known_state reports/with_rule bookings/reported_money stages/provider_deadline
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
revoke all on function tekil.judge_report from public;
grant execute on function tekil.judge_report to tekil_engine;
