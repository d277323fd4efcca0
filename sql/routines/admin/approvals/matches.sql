-- The actions that match a line or a payout by hand, and undo such a match.

-- The effect of a manual match: of payouts to a deposit if the object is about payouts, otherwise of a charge to a payment.
create or replace function tekil.preview_manual_match(object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look := tekil.look_at_arrival(object_id, evidence);
begin
    return case when look.object_id is null then tekil.look_at_match(object_id, evidence) else look end;
end
$$;

-- The settlement line or deposit of the open suggestion that this manual match confirms, or null if it confirms none.
create or replace function tekil.confirmed_suggestion(object_id text, evidence jsonb) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_strip_nulls(jsonb_build_object('file', f.name, 'physicalLine', l.physical_line,
               'providerReference', coalesce(l.provider_ref, l.other_refs ->> 'bank'), 'amountMinor', l.amount_minor,
               'currency', l.currency))
      from tekil.settlement_proposal p
      join tekil.settlement_line l on l.line_id = p.line_id
      join tekil.settlement_file f on f.file_id = l.file_id
     where p.outcome is null
       and (object_id = 'proposal-' || p.proposal_id
            or object_id = p.case_id::text and p.payment_id = tekil.uuid_of(evidence ->> 'payment')
            or p.payouts = tekil.payouts_about(object_id) and evidence ->> 'deposit' = p.line_id::text)
     limit 1
$$;

-- What matching a case's settlement line to a payment by hand would do. The payment stands in the evidence:
-- {"payment":"…"} beside what proves it. The money must be the same: of other money an unknown payment is resolved as charged
-- with its amount.
create or replace function tekil.look_at_match(object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    paid tekil.payment;
    line tekil.settlement_line;
begin
    select l.* into line
      from tekil.reconciliation_case c
      join tekil.case_kind k on k.kind = c.kind and 'force_match' = any (k.ends_by)
      join tekil.settlement_line l on l.line_id = c.line_id
     where c.case_id::text = look_at_match.object_id and c.state = 'open' and l.kind = 'sale';
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    select * into paid from tekil.payment p
     where p.operation_id = tekil.uuid_of(evidence ->> 'payment') and p.provider_id = line.provider_id;
    if not found then
        look.code := 'evidence_invalid';
        return look;
    end if;
    look.object_id := object_id;
    look.operation_id := paid.operation_id;
    look.object_version := paid.version;
    look.amount_minor := line.amount_minor;
    look.currency := line.currency;
    look.facts := jsonb_build_object('operationId', paid.operation_id, 'status', coalesce(paid.stage, paid.status), 'physicalLine', line.physical_line,
        'providerReference', line.provider_ref);
    look.code := case when coalesce(paid.stage, paid.status) not in ('Unknown', 'Completed')
                           or exists (select from tekil.settlement_match m where m.line_id = line.line_id or m.leg_id = paid.operation_id)
                      then 'object_state'
                      when (paid.currency, coalesce(paid.captured_minor, paid.amount_minor))
                           is distinct from (line.currency, line.amount_minor) then 'amount_invalid' end;
    if look.code is null then
        look.effect := tekil.effect_json(array(select e from tekil.resolution_effect(paid.operation_id, 'charged', null) e))
            || jsonb_build_object('before', jsonb_build_object('status', coalesce(paid.stage, paid.status), 'line', null),
                'after', jsonb_build_object('status', 'Completed', 'line', look.facts - 'status'));
        look.warnings := case when coalesce(paid.stage, paid.status) = 'Unknown' and tekil.may_be_under_way(tekil.open_step(paid.operation_id), false)
                              then '["send_under_way"]' else '[]' end::jsonb;
    end if;
    return look;
end
$$;

-- Matches the case's line to the payment, completes that where it is Unknown, and ends the case, and the one that the payment had
-- for want of a line. Without a payment the request is about payouts.
create or replace function tekil.run_match(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    outcome text := 'done';
begin
    if held.operation_id is null then
        return tekil.run_arrival(held);
    end if;
    if (select coalesce(p.stage, p.status) from tekil.payment p where p.operation_id = held.operation_id) = 'Unknown' then
        outcome := tekil.end_unknown_payment(held.operation_id, 'charged', null, 'request ' || held.request_id, posted_by, moment);
    end if;
    if outcome <> 'done' then
        return row (null, outcome, '{}')::tekil.action_run; -- a send may be under way: later
    end if;
    update tekil.settlement_line l set payment_id = held.operation_id, named_by = 'hand'
      from tekil.reconciliation_case c where c.case_id::text = held.object_id and l.line_id = c.line_id;
    insert into tekil.settlement_match (line_id, payment_id, leg_id, part, rule, amount_minor, at)
    select c.line_id, held.operation_id, held.operation_id, 0, 'by_hand', held.amount_minor, moment
      from tekil.reconciliation_case c where c.case_id::text = held.object_id;
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.state = 'open' and (c.case_id::text = held.object_id or c.kind = 'missing_charge' and c.subject = held.operation_id);
    update tekil.settlement_proposal p set outcome = 'accepted', ended_by = 'request ' || held.request_id, ended_at = moment
     where p.case_id::text = held.object_id and p.payment_id = held.operation_id and p.outcome is null;
    -- What was charged back of it is the payment's from now on.
    perform tekil.name_by_match(s.provider_id, array(
        select b.line_id from tekil.settlement_line b
         where b.provider_id = s.provider_id and b.kind in ('chargeback', 'chargeback_reversal') and b.payment_id is null))
       from tekil.reconciliation_case c join tekil.settlement_line s on s.line_id = c.line_id where c.case_id::text = held.object_id;
    perform tekil.follow_disputes(array[held.operation_id], held.lease_holder, posted_by);
    perform tekil.clear_again(c.line_id) from tekil.reconciliation_case c where c.case_id = held.object_id::bigint;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- What taking back a match by hand would do. Its charge is nobody's again, and the charge's case is open. The payment stays what it
-- is, since nothing that was posted goes by a word: its charge is then that of another line, or is still expected, or is missing.
create or replace function tekil.look_at_unmatching(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    look tekil.action_look;
    found tekil.reconciliation_case;
    wrong tekil.settlement_match;
    line tekil.settlement_line;
begin
    select * into found from tekil.reconciliation_case c
     where c.case_id = case when look_at_unmatching.object_id ~ '^[0-9]{1,18}$' then look_at_unmatching.object_id::bigint end;
    if found.case_id is null then
        look.code := 'no_such_object';
        return look;
    end if;
    look.facts := jsonb_build_object('kind', found.kind, 'state', found.state);
    select * into wrong from tekil.settlement_match m
     where found.kind <> 'missing_charge' and m.line_id = found.line_id and m.rule = 'by_hand' and m.at = found.resolved_at;
    if wrong.line_id is null then
        look.code := 'object_state';
        return look;
    end if;
    select * into line from tekil.settlement_line l where l.line_id = wrong.line_id;
    look.object_id := found.case_id::text;
    look.operation_id := wrong.payment_id;
    look.object_version := (select p.version from tekil.payment p where p.operation_id = wrong.payment_id);
    look.amount_minor := wrong.amount_minor;
    look.currency := line.currency;
    look.effect := tekil.effect_json('{}') || jsonb_build_object('before', jsonb_build_object('case', 'resolved', 'charge', 'matched'),
        'after', jsonb_build_object('case', 'open', 'charge', case
            when exists (select from tekil.charge_lines(wrong.payment_id) c (line_id) join tekil.settlement_line l on l.line_id = c.line_id
                          where l.line_id <> wrong.line_id and l.named_by <> 'hand') then 'matched'
            -- Nobody looks for it again: reports that should have it are there, or only a match by hand had told of it, or one that was given back.
            when tekil.charge_window(wrong.payment_id) <@ tekil.settlement_cover(line.provider_id, 0)
                 or exists (select from tekil.reconciliation_case c where c.kind = 'missing_charge' and c.subject = wrong.payment_id)
                 or exists (select from tekil.settlement_line l
                             where l.payment_id = wrong.payment_id and l.kind = 'sale' and l.named_by <> 'hand' and tekil.is_given_back(l))
                 or exists (select from tekil.action_request r
                             where r.operation_id = wrong.payment_id and r.kind = 'force_match' and r.state = 'executed'
                               and r.effect #>> '{before,status}' = 'Unknown') then 'missing' else 'expected' end));
    look.warnings := '[]';
    return look;
end
$$;

-- Takes back a match by hand and keeps it as a reversal. The charge's case is open again, and that payment is never proposed for it again.
-- What else spoke of that charge goes with it. What other lines tell of the payment is looked at anew; where none has its charge, that is a case, unless it was written off.
create or replace function tekil.run_unmatching(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    undone_by constant text := 'request ' || held.request_id;
    wrong tekil.settlement_match;
    others bigint[];
    spoke bigint[]; -- lines of the same charge
begin
    select m.* into wrong from tekil.reconciliation_case c join tekil.settlement_match m on m.line_id = c.line_id
     where c.case_id = held.object_id::bigint;
    spoke := array(select l.line_id from tekil.settlement_line l where l.payment_id = wrong.payment_id and l.named_by = 'hand');
    perform tekil.reverse_matches(spoke, undone_by, held.reason);
    update tekil.settlement_line l set payment_id = null, refund_id = null, named_by = null where l.line_id = any (spoke);
    perform tekil.clear_again(l) from unnest(spoke) l;
    spoke := array_remove(spoke, wrong.line_id);
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.subject = wrong.payment_id and c.state = 'open' and c.line_id = any (spoke)
       and (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id) = 1;
    update tekil.settlement_consequence c set state = 'pending', outcome = null, ended_at = null, next_at = moment
      from tekil.settlement_line l
     where l.line_id = any (spoke) and c.file_id = l.file_id and c.line_id = l.line_id and c.state = 'done' and not c.is_corrected;
    insert into tekil.settlement_proposal as p (rule, line_id, case_id, payment_id, at, outcome, ended_by, ended_at, reason)
    values ('by_hand', wrong.line_id, held.object_id::bigint, wrong.payment_id, moment, 'refused', undone_by, moment, held.reason)
    on conflict (line_id, payment_id) where payment_id is not null
    do update set outcome = excluded.outcome, ended_by = excluded.ended_by, ended_at = excluded.ended_at, reason = excluded.reason;
    update tekil.reconciliation_case c set state = 'open', resolved_at = null
     where c.case_id = held.object_id::bigint
       and not exists (select from tekil.reconciliation_case o where o.kind = c.kind and o.subject = c.subject and o.state = 'open');

    others := array(select tekil.charge_lines(wrong.payment_id));
    perform tekil.match_lines(others, true);
    perform tekil.match_rest(others);
    perform tekil.follow_disputes(array[wrong.payment_id], held.lease_holder, undone_by);
    -- What was a second charge beside the wrong one is the payment's own; and a charge that was written off has not come after all.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.subject = wrong.payment_id and c.state = 'open'
       and (c.kind = 'charge_found'
            or c.kind = 'duplicate_charge' and exists (select from tekil.settlement_match m where m.line_id = c.line_id)
               and (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id) = 1);
    if held.effect #>> '{after,charge}' = 'missing'
       and not exists (select from tekil.reconciliation_case c
                        where c.kind = 'missing_charge' and c.subject = wrong.payment_id and (c.state = 'open' or c.written_off_minor <> 0)) then
        perform tekil.open_subject_cases(array['missing_charge'], array[wrong.payment_id], array[wrong.payment_id], array[null::bigint],
                    array['match taken back by ' || undone_by],
                    array[(select jsonb_build_object('fileId', f.file_id, 'file', f.name, 'physicalLine', l.physical_line, 'takenBack', true)
                             from tekil.settlement_line l join tekil.settlement_file f on f.file_id = l.file_id
                            where l.line_id = wrong.line_id)], held.lease_holder);
    end if;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- What matching payouts, or what is missing of them, to a deposit by hand would do; no object where the act is about no payout. Nothing is posted: what
-- came less or more becomes a case, which is written off or not. A debit must have exactly the awaited amount.
create or replace function tekil.look_at_arrival(object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    wanted constant tekil.payout_fit := tekil.arrival_wanted(object_id, evidence);
    came tekil.open_deposit;
    still int;
    paid_minor bigint;
    currencies text[];
    paid jsonb;
begin
    if wanted.payouts is null then
        return look;
    end if;
    look.object_id := object_id;
    look.object_version := 1;
    select * into came from (select * from tekil.open_deposit union all select * from tekil.open_debit) d where d.line_id = wanted.deposits[1];
    select count(*), sum(p.amount_minor), array_agg(distinct p.currency),
           jsonb_agg(jsonb_build_object('payoutId', p.payout_id, 'reference', p.names[1], 'merchantNo', p.merchant_no,
               'paysOn', p.pays_on, 'amountMinor', p.amount_minor) order by p.payout_id)
      into still, paid_minor, currencies, paid
      from tekil.awaited_payout p where p.payout_id = any (wanted.payouts);
    look.code := case when wanted.deposits[1] is null then 'evidence_invalid'
                      when came.line_id is null or still < cardinality(wanted.payouts) then 'object_state'
                      when currencies <> array[came.currency] or least(came.amount_minor, paid_minor) < 0 and came.amount_minor <> paid_minor
                          then 'amount_invalid' end;
    if look.code is null then
        look.amount_minor := abs(came.amount_minor);
        look.currency := came.currency;
        look.effect := tekil.effect_json('{}') || jsonb_build_object('before', jsonb_build_object('payouts', 'expected'),
            'after', jsonb_build_object('payouts', 'arrived'), 'payouts', paid,
            'deposit', jsonb_build_object('lineId', came.line_id, 'cameOn', came.came_on, 'amountMinor', came.amount_minor),
            'differenceMinor', came.amount_minor - paid_minor);
        look.warnings := '[]';
    end if;
    return look;
end
$$;

-- Matches payouts to the deposit that two people say they are.
create or replace function tekil.run_arrival(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    made_by constant text := 'request ' || held.request_id;
    nobody constant uuid := '00000000-0000-0000-0000-000000000000';
    outcomes text[];
begin
    outcomes := tekil.book_arrivals(array[tekil.arrival_wanted(held.object_id, held.evidence)], made_by, nobody);
    update tekil.settlement_proposal p set outcome = 'accepted', ended_by = made_by, ended_at = clock_timestamp()
     where held.object_id = 'proposal-' || p.proposal_id and p.outcome is null;
    return row ('executed', null, jsonb_build_object('payouts', outcomes))::tekil.action_run;
end
$$;

-- What taking an arrival back would do: its payouts are expected again, and its deposits are nobody's. Nothing was posted for it.
create or replace function tekil.look_at_undoing(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    arrival constant uuid := tekil.uuid_of(substr(object_id, 9));
    paid jsonb;
    came jsonb;
begin
    select jsonb_agg(jsonb_build_object('payoutId', p.payout_id, 'reference', p.names[1], 'merchantNo', p.merchant_no, 'paysOn', p.pays_on,
               'amountMinor', p.amount_minor, 'arrivedMinor', a.arrived_minor) order by p.payout_id),
           sum(a.arrived_minor), min(p.currency)
      into paid, look.amount_minor, look.currency
      from tekil.payout_arrival a join tekil.payout p on p.payout_id = a.payout_id
     where a.arrival_id = arrival and look_at_undoing.object_id = 'arrival-' || arrival;
    if paid is null then
        look.code := 'no_such_object';
        return look;
    end if;
    select jsonb_agg(jsonb_build_object('lineId', d.line_id, 'cameOn', d.came_on, 'amountMinor', d.amount_minor) order by d.line_id) into came
      from tekil.deposit_arrival a join tekil.deposit d on d.line_id = a.line_id where a.arrival_id = arrival;
    look.object_id := look_at_undoing.object_id;
    look.object_version := 1;
    look.facts := '{}';
    look.effect := tekil.effect_json('{}') || jsonb_build_object('before', jsonb_build_object('payouts', 'arrived'),
        'after', jsonb_build_object('payouts', 'expected'), 'payouts', paid, 'deposits', came);
    look.warnings := '[]';
    return look;
end
$$;

-- Takes an arrival back and keeps it as a reversal. Its payouts are looked for at once, and the rules never bring these together again.
create or replace function tekil.run_undoing(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    undone_by constant text := 'request ' || held.request_id;
    wrong tekil.arrival_reversal;
begin
    wrong := tekil.reverse_arrival(tekil.uuid_of(substr(held.object_id, 9)), undone_by, held.reason);
    insert into tekil.settlement_proposal as p (rule, line_id, payouts, at, outcome, ended_by, ended_at, reason)
    select wrong.rule, d.line_id, wrong.payouts, moment, 'refused', undone_by, moment, held.reason from unnest(wrong.deposits) d (line_id)
    on conflict (line_id, payouts) where payouts is not null
    do update set outcome = excluded.outcome, ended_by = excluded.ended_by, ended_at = excluded.ended_at, reason = excluded.reason;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- Which payouts an act would match to which deposit: a proposal says both; of the case of one that has not arrived, or not whole, the
-- evidence names the deposit's line: {"deposit":"812"}. Null where the act is about no payout that is still expected.
create or replace function tekil.arrival_wanted(object_id text, evidence jsonb) returns tekil.payout_fit
    language sql stable
    set search_path = pg_catalog
as $$
    select row (tekil.payouts_about(object_id), array[w.line_id], 'by_hand', true)::tekil.payout_fit
      from (select p.line_id from tekil.settlement_proposal p
             where object_id ~ '^proposal-[0-9]{1,18}$' and p.outcome is null and p.payouts is not null
               and p.proposal_id = case when object_id ~ '^proposal-[0-9]{1,18}$' then substr(object_id, 10)::bigint end
               -- A part has come since: what was proposed was the whole.
               and not exists (select from tekil.payout_standing s where s.payout_id = any (p.payouts) and s.parts > 0 and not s.awaits_debit)
            union all
            select case when evidence ->> 'deposit' ~ '^[0-9]{1,18}$' then (evidence ->> 'deposit')::bigint end
              from tekil.reconciliation_case c
             where c.case_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end
               and c.kind in ('payout_not_arrived', 'payout_short') and c.state = 'open') w
$$;

-- The payouts that an act is about: those of a proposal ("proposal-17") or of an arrival ("arrival-" and its id), or that of a case by its
-- id; null where it is about none.
create or replace function tekil.payouts_about(object_id text) returns uuid[]
    language sql stable
    set search_path = pg_catalog
as $$
    select case when object_id ~ '^proposal-[0-9]{1,18}$' then (
                    select p.payouts from tekil.settlement_proposal p where p.proposal_id = substr(object_id, 10)::bigint)
                when object_id like 'arrival-%' then (
                    select array_agg(a.payout_id order by a.payout_id) from tekil.payout_arrival a
                     where a.arrival_id = tekil.uuid_of(substr(object_id, 9)))
                when object_id ~ '^[0-9]{1,18}$' then (
                    select array[c.subject] from tekil.reconciliation_case c
                     where c.case_id = object_id::bigint and c.kind in ('payout_short', 'payout_over', 'payout_not_arrived')) end
$$;

-- Says that what is proposed is not the same money: what console.refuse_proposal does. It is never proposed again.
create or replace function tekil.refuse_proposal(me tekil.operator, proposal_id bigint, reason text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    problem constant text := tekil.text_problem(reason, 2000, true);
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    elsif problem is not null then
        return tekil.answer(problem);
    end if;
    update tekil.settlement_proposal p
       set outcome = 'refused', ended_by = me.login, ended_at = clock_timestamp(), reason = refuse_proposal.reason
     where p.proposal_id = refuse_proposal.proposal_id and p.outcome is null;
    if found then
        return tekil.answer('done');
    end if;
    return tekil.answer(case when exists (select from tekil.settlement_proposal p where p.proposal_id = refuse_proposal.proposal_id)
                             then 'object_state' else 'no_such_object' end);
end
$$;
