-- The provider's events and operators' entries about a dispute are stored as reports.
--
-- A report moves no money by itself. It is added to the payment's evidence, and follow.sql then derives the disputes
-- again. So a repeated or late event changes nothing. An event that contradicts a won dispute is kept too, but opens a
-- case instead of taking the money again.
--
-- Locks: the event, the payment, and then as in follow.sql.

-- Applies a stored event about a dispute, and ends it in the same transaction. It runs as the owner, so that a report
-- can come only from a stored event.
create or replace function tekil.apply_dispute_event(event_id bigint, instance uuid) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_variable
declare
    event tekil.provider_event;
    body jsonb;
    named uuid;
    paid tekil.payment;
    report tekil.dispute_report;
    outcome text := 'dispute';
begin
    select * into event from tekil.provider_event e
     where e.event_id = event_id and e.state = 'waiting' for no key update;
    if not found then
        return;
    end if;

    -- 1. Find and lock its payment, and read it.
    body := replace(event.body, '\u0000', '')::jsonb;
    named := tekil.payment_of_dispute(event.provider_id, body, tekil.disputed_charges(event.body));
    select * into paid from tekil.payment p
     where p.provider_id = event.provider_id and p.operation_id = named for no key update;
    report := tekil.read_dispute_report(paid, body);

    -- 2. Apply it. One that fits no payment, or has an unreadable amount, opens a case.
    if paid.operation_id is not null and report.status is not null then
        report.source := 'event';
        report.reported_by := 'engine ' || instance;
        perform tekil.add_dispute_report(report, instance);
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'unexpected_dispute' and c.state = 'open' and c.facts -> 'eventId' = to_jsonb(event_id);
    else
        -- Only an event of an unknown charge is tried again.
        outcome := case when named is null then 'unexpected_dispute' else 'invalid_dispute' end;
        perform tekil.open_unexpected_dispute(event, body, report, instance);
    end if;

    -- 3. End the event, and add it to the key's history.
    update tekil.provider_event e set state = 'applied', outcome = outcome, ended_at = clock_timestamp()
     where e.event_id = event_id;
    if paid.operation_id is not null then
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
        values (paid.merchant_id, paid.idempotency_key, paid.operation_id, 'event', instance,
                jsonb_build_object('event', event_id, 'outcome', outcome));
    end if;
end
$$;
grant execute on function tekil.apply_dispute_event(bigint, uuid) to tekil_engine;

-- The payment that a dispute event is about: by Tekil's own id, else by the provider's ids of its charge.
create or replace function tekil.payment_of_dispute(provider bigint, body jsonb, charges text[]) returns uuid
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return coalesce(
        (select p.operation_id from tekil.payment p
          where p.operation_id in (tekil.uuid_of(body ->> 'operationId'), tekil.uuid_of(body ->> 'originalOperationId'))
          limit 1),
        tekil.payment_of_charge(provider, charges),
        (select min(p.operation_id::text)::uuid from tekil.payment p
          where p.provider_id = provider and p.provider_reference = any (charges) having count(*) = 1));
end
$$;

-- Opens the case of a dispute event that cannot be applied. Events about one dispute share a case.
create or replace function tekil.open_unexpected_dispute(event tekil.provider_event, body jsonb,
    report tekil.dispute_report, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    dispute constant text :=
        coalesce(report.reference, (tekil.disputed_charges(event.body))[1], body ->> 'operationId');
    facts jsonb := jsonb_build_object('eventId', event.event_id, 'providerId', event.provider_id,
        'providerReference', coalesce(report.reference, report.charge_reference), 'answer', left(event.body, 2000));
begin
    if report.operation_id is null then
        facts := facts || coalesce((
            select jsonb_build_object('atRiskMinor', m.amount_minor, 'amountMinor', -m.amount_minor,
                                      'currency', m.currency)
              from tekil.reported_money(event.body) m), '{}');
    end if;
    perform tekil.open_subject_cases('{unexpected_dispute}', array[report.operation_id],
        array[md5(concat_ws(' ', 'dispute', event.provider_id, dispute))::uuid], null,
        array[left(body ->> 'status', 40)], array[jsonb_strip_nulls(facts)], instance);
end
$$;

-- Stores a report and applies it. The caller holds the payment.
create or replace function tekil.add_dispute_report(report tekil.dispute_report, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = report.operation_id);
    known constant tekil.dispute := tekil.dispute_of(report.operation_id, report.reference);
    judged tekil.report_row;
begin
    -- 1. Judge an event against the dispute's state. An operator's entry was approved, and always applies.
    if report.source = 'event' then
        judged := tekil.judge_dispute(report, known);
        perform tekil.keep_report(judged, 'update');
        if judged.verdict = 'apply' then
            report := tekil.with_rounds(paid, report, known);
        end if;
    end if;

    -- 2. Store it. Its reference may identify lines that named no payment so far.
    report.report_id := nextval(pg_get_serial_sequence('tekil.dispute_report', 'report_id'));
    insert into tekil.dispute_report overriding system value select report.*;
    perform tekil.name_dispute_lines(report.provider_id, array(
        select l.line_id from tekil.settlement_line l
         where l.provider_id = report.provider_id and l.kind = 'chargeback' and l.payment_id is null
        union all
        select l.line_id from tekil.settlement_line l
         where l.provider_id = report.provider_id and l.kind = 'chargeback_reversal' and l.payment_id is null));

    -- 3. Derive the disputes again, and post the difference.
    perform tekil.follow_disputes(array[report.operation_id], instance, report.reported_by);

    -- 4. Operators decide a contradiction that has left the dispute won.
    if judged.verdict = 'contradiction' and (tekil.dispute_of(paid.operation_id, report.reference)).status = 'won' then
        perform tekil.open_dispute_contradiction(judged.case_kind, paid, report, known, instance);
    end if;
end
$$;

-- Opens the case of a report that contradicts a won dispute. At most the disputed amount is in doubt.
create or replace function tekil.open_dispute_contradiction(case_kind text, paid tekil.payment,
    report tekil.dispute_report, known tekil.dispute, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    doubted constant bigint :=
        least(case report.currency when known.currency then report.amount_minor end, known.amount_minor);
    facts constant jsonb := jsonb_strip_nulls(jsonb_build_object(
        'providerReference', report.reference,
        'proof', case report.status when 'open' then 'disputed' else 'dispute_lost' end,
        'amountMinor', -doubted, 'currency', known.currency,
        'atRiskMinor', case known.currency when paid.currency then doubted end));
begin
    perform tekil.open_subject_cases(array[case_kind], array[paid.operation_id], array[paid.operation_id], null,
                                     array['report ' || report.report_id], array[facts], instance);
end
$$;

-- Looks a dispute event up in tekil.report_rule, by the dispute's state and what the event says.
create or replace function tekil.judge_dispute(report tekil.dispute_report, known tekil.dispute)
    returns tekil.report_row
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    judged tekil.report_row;
begin
    judged.owner_id := report.operation_id;
    judged.object_id := coalesce(known.dispute_id, report.operation_id);
    judged.kind := 'dispute';
    judged.reference := report.reference;
    judged.amount_minor := report.amount_minor;
    judged.state := case when known.is_inquiry and known.status = 'open' then 'Inquiry'
                         when known.is_inquiry then 'InquiryClosed'
                         else coalesce(initcap(known.status), 'None') end;
    judged.report := case
        when report.movements is not null then 'movement'
        -- A further opening is a second chargeback, unless its deadline is no later than the first one's.
        when report.status = 'open'
         and (report.evidence_due_at > known.evidence_due_at and not known.is_inquiry
              or exists (select from tekil.dispute_report r
                          where r.operation_id = report.operation_id
                            and r.reference is not distinct from report.reference
                            and r.source = 'event' and r.status = 'open' and r.is_answered = report.is_answered
                            and (report.evidence_due_at <= r.evidence_due_at) is not true))
        then 'reopened'
        else report.status end;
    return tekil.with_rule(judged);
end
$$;

-- A win outranks every other status, so a bare status cannot override it. A report that must do so, or that wins again
-- afterwards, gets the movements that it implies: the fewest rounds of withdrawal and return that change the money.
-- Lines that list the same movements later then add nothing.
create or replace function tekil.with_rounds(paid tekil.payment, report tekil.dispute_report, known tekil.dispute)
    returns tekil.dispute_report
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    -- The number of disputes falls if a line without a reference turns out to be this round.
    before constant numeric[] := (select array[sum(d.taken_minor), count(*)] from tekil.reported_disputes(paid) d);
    earlier jsonb;
    tried tekil.dispute_report := report;
begin
    if (report.status in ('open', 'lost', 'won') and report.movements is null and not known.is_inquiry) is not true then
        return report;
    end if;

    -- It continues the rounds of the latest report that has any.
    earlier := (select r.movements from tekil.dispute_report r
                 where r.operation_id = paid.operation_id
                   and r.movements #>> '{0,id}' like 'round % ' || known.dispute_id
                 order by r.report_id desc limit 1);
    tried.movements := earlier;
    if (known.status = 'won') = (report.status = 'won') or report.source = 'event' and earlier is null then
        return tried;
    end if;

    for rounds in 2 .. 20 loop
        if (select array[sum(d.taken_minor), count(*)] from tekil.reported_disputes(paid, tried) d) <> before then
            return tried;
        end if;
        tried.movements := tekil.round_movements(report, known, rounds, earlier);
    end loop;
    return report;
end
$$;

-- The movements of so many rounds: odd ones withdraw, and even ones return. The last round has its return only if the
-- report is a win. Those that an earlier report has listed keep their amounts.
create or replace function tekil.round_movements(report tekil.dispute_report, known tekil.dispute, rounds int,
    earlier jsonb) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    is_win constant boolean := report.status = 'won';
begin
    return (
        select jsonb_agg(jsonb_build_object(
                   'id', concat_ws(' ', 'round', n, known.dispute_id), 'currency', known.currency,
                   'amountMinor', coalesce((earlier -> (n - 1) -> 'amountMinor')::bigint, case
                       when n = 2 * rounds then least(report.amount_minor, known.taken_minor)
                       when n % 2 = 0 then known.amount_minor
                       when n = 2 * rounds - 1 and not is_win then -least(report.amount_minor, known.amount_minor)
                       else -known.amount_minor end)) order by n)
          from generate_series(1, 2 * rounds - (not is_win)::int) n);
end
$$;

-- The record that a report with this reference continues, if any.
create or replace function tekil.dispute_of(payment uuid, reference text) returns tekil.dispute
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select d from tekil.dispute d
             where d.operation_id = payment and d.status <> 'voided'
               and ((d.reference = dispute_of.reference) is not false or d.source = 'operator')
             order by d.reference is distinct from dispute_of.reference, d.status <> 'open', d.opened_at desc limit 1);
end
$$;

-- A dispute object of the Tekil protocol as a report about this payment. Its status is null if the object has no
-- dispute status, or an amount that cannot be read. An unreadable deadline or link is left out, because the money must
-- not wait for it.
create or replace function tekil.read_dispute_report(paid tekil.payment, body jsonb) returns tekil.dispute_report
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    statuses constant jsonb := '{"disputed": "open", "dispute_won": "won", "dispute_lost": "lost",
                                 "dispute_inquiry": "inquiry", "dispute_inquiry_closed": "inquiry_closed"}';
    report tekil.dispute_report;
begin
    report.operation_id := paid.operation_id;
    report.provider_id := paid.provider_id;
    report.reference := nullif(left(body ->> 'disputeReference', 200), '');
    report.charge_reference := left(body ->> 'providerReference', 200);
    report.is_answered := body -> 'isAnswered' = 'true' is true;
    report.reason := nullif(left(body ->> 'reason', 200), '');
    report.reported_at := statement_timestamp();
    if body ->> 'disputeUrl' ~ '^https://[!-~]+$' and length(body ->> 'disputeUrl') <= 500 then
        report.url := body ->> 'disputeUrl';
    end if;

    report.currency := (
        select c.code from tekil.currency c where c.code = coalesce(body ->> 'currency', paid.currency));
    report.amount_minor := tekil.signed_minor(body ->> 'amount', report.currency);
    report.fee_minor := tekil.signed_minor(body ->> 'fee', report.currency);
    if jsonb_typeof(body -> 'movements') = 'array' then
        select coalesce(jsonb_agg(jsonb_build_object('id', left(m ->> 'id', 200), 'currency', m ->> 'currency',
                   'amountMinor', tekil.signed_minor(m ->> 'amount', m ->> 'currency'),
                   'feeMinor', tekil.signed_minor(coalesce(m ->> 'fee', '0'), m ->> 'currency'))), '[]')
          into report.movements from jsonb_array_elements(body -> 'movements') m;
    end if;
    if report.currency is not null and (body ->> 'fee' is null or report.fee_minor is not null)
       and coalesce(report.amount_minor > 0, body ->> 'amount' is null and report.currency = paid.currency)
       and jsonb_path_exists(coalesce(report.movements, '[]'), '$[*].* ? (@ == null)') is not true then
        report.status := statuses ->> (body ->> 'status');
    end if;

    -- Last, because a date that does not exist raises an exception.
    if body ->> 'evidenceDueAt' ~ '^2[0-9]{3}-[0-9]{2}-[0-9]{2}T[0-9:.]{5,18}(Z|[+-][0-9]{2}:[0-9]{2})$' then
        report.evidence_due_at := (body ->> 'evidenceDueAt')::timestamptz;
    end if;
    return report;
exception when datetime_field_overflow or invalid_datetime_format or invalid_time_zone_displacement_value then
    return report;
end
$$;

-- The provider's ids of the charge that a stored dispute event is about.
create or replace function tekil.disputed_charges(event_body text) returns text[]
    language sql immutable
    set search_path = pg_catalog
as $$
    select array[b ->> 'providerReference', b #>> '{otherReferences,0}']
      from cast(replace(event_body, '\u0000', '') as jsonb) b
$$;
grant execute on function tekil.disputed_charges to tekil_engine;

-- The payment whose charge has one of these ids at the provider, as far as indexes know it.
create or replace function tekil.payment_of_charge(provider bigint, charges text[]) returns uuid
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(
        (select c.operation_id from tekil.prepared_charge c
          where c.provider_id = provider and c.reference = any (charges) limit 1),
        (select a.operation_id from tekil.charge_alias a
          where a.provider_id = provider and (a.alias = any (charges) or a.reference = any (charges)) limit 1),
        (select min(p.operation_id::text)::uuid from tekil.payment_reference r
          cross join lateral (select * from tekil.payment x where x.operation_id = r.operation_id offset 0) p
          where r.provider_reference = any (charges) and p.provider_id = provider
            and p.provider_reference = r.provider_reference
            -- The other kinds of provider have aliases, which are faster.
            and (select v.kind = 'generic' from tekil.provider v where v.provider_id = provider)
         having count(distinct p.operation_id) = 1))
$$;
grant execute on function tekil.payment_of_charge to tekil_engine;

-- Gives their payment to the chargeback lines of a provider that name only a reported dispute.
create or replace function tekil.name_dispute_lines(provider bigint, line_ids bigint[]) returns void
    language sql
    set search_path = pg_catalog
    set jit = off
as $$
    update tekil.settlement_line l set payment_id = r.operation_id, named_by = 'provider'
      from tekil.dispute_report r
     where l.line_id = any (line_ids) and l.payment_id is null and l.kind in ('chargeback', 'chargeback_reversal')
       and r.provider_id = provider and r.source = 'event'
       and r.reference in (l.other_refs ->> 'dispute', l.provider_ref, l.original_ref)
$$;
grant execute on function tekil.name_dispute_lines(bigint, bigint[]) to tekil_engine;
