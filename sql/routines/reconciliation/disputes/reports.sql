-- Events and operators' entries about a dispute are stored as reports.

-- Applies a stored event about a dispute, and ends it in the same transaction. One that fits no payment, or has an unreadable
-- amount, opens a case. It runs as the owner, so a report can come only from a stored event.
create or replace function tekil.apply_dispute_event(event_id bigint, instance uuid) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_variable
declare
    event tekil.provider_event;
    body jsonb;
    charges text[];
    named uuid;
    paid tekil.payment;
    report tekil.dispute_report;
    outcome text := 'dispute';
begin
    select * into event from tekil.provider_event e where e.event_id = event_id and e.state = 'waiting' for no key update;
    if not found then
        return;
    end if;
    body := replace(event.body, '\u0000', '')::jsonb;
    charges := tekil.disputed_charges(event.body);
    named := coalesce(
           (select x.operation_id from tekil.payment x
             where x.operation_id in (tekil.uuid_of(body ->> 'operationId'), tekil.uuid_of(body ->> 'originalOperationId')) limit 1),
           tekil.payment_of_charge(event.provider_id, charges),
           (select min(x.operation_id::text)::uuid from tekil.payment x
             where x.provider_id = event.provider_id and x.provider_reference = any (charges) having count(*) = 1));
    select * into paid from tekil.payment p where p.provider_id = event.provider_id and p.operation_id = named for no key update;
    report := tekil.read_dispute_report(paid, body);
    if paid.operation_id is not null and report.status is not null then
        report.source := 'event';
        report.reported_by := 'engine ' || instance;
        perform tekil.add_dispute_report(report, instance);
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'unexpected_dispute' and c.state = 'open' and c.facts -> 'eventId' = to_jsonb(event_id);
    else
        -- Only an event of an unknown charge is tried again.
        outcome := case when named is null then 'unexpected_dispute' else 'invalid_dispute' end;
        perform tekil.open_subject_cases('{unexpected_dispute}', array[paid.operation_id],
            array[md5(concat_ws(' ', 'dispute', event.provider_id, coalesce(report.reference, charges[1], body ->> 'operationId')))::uuid],
            null, array[left(body ->> 'status', 40)],
            array[jsonb_strip_nulls(jsonb_build_object('eventId', event_id, 'providerId', event.provider_id,
                'providerReference', coalesce(report.reference, report.charge_reference), 'answer', left(event.body, 2000))
                || coalesce((select jsonb_build_object('atRiskMinor', m.amount_minor, 'amountMinor', -m.amount_minor, 'currency', m.currency)
                               from tekil.reported_money(event.body) m where paid.operation_id is null), '{}'))], instance);
    end if;
    update tekil.provider_event e set state = 'applied', outcome = outcome, ended_at = clock_timestamp() where e.event_id = event_id;
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
    select paid.merchant_id, paid.idempotency_key, paid.operation_id, 'event', instance, jsonb_build_object('event', event_id, 'outcome', outcome)
     where paid.operation_id is not null;
end
$$;
grant execute on function tekil.apply_dispute_event(bigint, uuid) to tekil_engine;

-- Stores a report and applies it. The caller holds the payment.
create or replace function tekil.add_dispute_report(report tekil.dispute_report, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = report.operation_id);
    known constant tekil.dispute := tekil.dispute_of(report.operation_id, report.reference);
    doubted constant bigint := least(case report.currency when known.currency then report.amount_minor end, known.amount_minor);
    judged tekil.report_row;
begin
    if report.source = 'event' then
        judged := tekil.judge_dispute(report, known);
        perform tekil.keep_report(judged, 'update');
        report := case judged.verdict when 'apply' then tekil.with_rounds(paid, report, known) else report end;
    end if;
    report.report_id := nextval(pg_get_serial_sequence('tekil.dispute_report', 'report_id'));
    insert into tekil.dispute_report overriding system value select report.*;
    perform tekil.name_dispute_lines(report.provider_id, array(
        select l.line_id from tekil.settlement_line l where l.provider_id = report.provider_id and l.kind = 'chargeback' and l.payment_id is null
        union all
        select l.line_id from tekil.settlement_line l
         where l.provider_id = report.provider_id and l.kind = 'chargeback_reversal' and l.payment_id is null));
    perform tekil.follow_disputes(array[report.operation_id], instance, report.reported_by);
    perform tekil.open_subject_cases(array[judged.case_kind], array[paid.operation_id], array[paid.operation_id], null,
                array['report ' || report.report_id], array[jsonb_strip_nulls(jsonb_build_object('providerReference', report.reference,
                    'proof', case report.status when 'open' then 'disputed' else 'dispute_lost' end, 'amountMinor', -doubted,
                    'currency', known.currency, 'atRiskMinor', case known.currency when paid.currency then doubted end))], instance)
      where judged.verdict = 'contradiction' and (tekil.dispute_of(paid.operation_id, report.reference)).status = 'won';
end
$$;

-- The rule for a dispute event. A further opening is a second chargeback, unless its deadline is no later than the first one's.
create or replace function tekil.judge_dispute(report tekil.dispute_report, known tekil.dispute) returns tekil.report_row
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
    judged.state := case when known.is_inquiry then case known.status when 'open' then 'Inquiry' else 'InquiryClosed' end
                         else coalesce(initcap(known.status), 'None') end;
    judged.report := case when report.movements is not null then 'movement'
        when report.status = 'open' and (report.evidence_due_at > known.evidence_due_at and not known.is_inquiry or exists (
             select from tekil.dispute_report r
              where r.operation_id = report.operation_id and r.reference is not distinct from report.reference and r.source = 'event' and r.status = 'open'
                and r.is_answered = report.is_answered and (report.evidence_due_at <= r.evidence_due_at) is not true)) then 'reopened'
        else report.status end;
    return tekil.with_rule(judged);
end
$$;

-- A win outranks every other status. A report that must override it, or a later loss, gets the movements that it implies: the fewest
-- rounds of withdrawal and return that change the money. Lines that list the same movements later then add nothing.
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
    tried.movements := (select r.movements from tekil.dispute_report r
                         where r.operation_id = paid.operation_id and r.movements #>> '{0,id}' like 'round % ' || known.dispute_id
                         order by r.report_id desc limit 1);
    if (known.status = 'won') = (report.status = 'won') or report.source = 'event' and tried.movements is null then
        return tried;
    end if;
    earlier := tried.movements;
    for rounds in 2 .. 20 loop
        if (select array[sum(d.taken_minor), count(*)] from tekil.reported_disputes(paid, tried) d) <> before then
            return tried;
        end if;
        select jsonb_agg(jsonb_build_object('id', concat_ws(' ', 'round', n, known.dispute_id), 'currency', known.currency, 'amountMinor',
                   coalesce((earlier -> (n - 1) -> 'amountMinor')::bigint, case
                       when n = 2 * rounds then least(report.amount_minor, known.taken_minor) when n % 2 = 0 then known.amount_minor
                       when n = 2 * rounds - 1 and report.status <> 'won' then -least(report.amount_minor, known.amount_minor)
                       else -known.amount_minor end)) order by n)
          into tried.movements from generate_series(1, 2 * rounds - (report.status <> 'won')::int) n;
    end loop;
    return report;
end
$$;

-- The record that a report with this reference continues, if any.
create or replace function tekil.dispute_of(payment uuid, reference text) returns tekil.dispute
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select d from tekil.dispute d where d.operation_id = payment and d.status <> 'voided'
               and ((d.reference = dispute_of.reference) is not false or d.source = 'operator')
             order by d.reference is distinct from dispute_of.reference, d.status <> 'open', d.opened_at desc limit 1);
end
$$;

-- A dispute object of the Tekil protocol as a report about this payment. Its status is null if the object has no dispute status,
-- or an amount that cannot be read. An unreadable deadline or link is left out, because the money must not wait for it.
create or replace function tekil.read_dispute_report(paid tekil.payment, body jsonb) returns tekil.dispute_report
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    report tekil.dispute_report;
begin
    report.operation_id := paid.operation_id;
    report.provider_id := paid.provider_id;
    report.reference := nullif(left(body ->> 'disputeReference', 200), '');
    report.charge_reference := left(body ->> 'providerReference', 200);
    report.is_answered := body -> 'isAnswered' = 'true' is true;
    report.currency := (select c.code from tekil.currency c where c.code = coalesce(body ->> 'currency', paid.currency));
    report.amount_minor := tekil.signed_minor(body ->> 'amount', report.currency);
    report.fee_minor := tekil.signed_minor(body ->> 'fee', report.currency);
    report.reason := nullif(left(body ->> 'reason', 200), '');
    report.url := case when body ->> 'disputeUrl' ~ '^https://[!-~]+$' and length(body ->> 'disputeUrl') <= 500 then body ->> 'disputeUrl' end;
    report.reported_at := statement_timestamp();
    if jsonb_typeof(body -> 'movements') = 'array' then
        select coalesce(jsonb_agg(jsonb_build_object('id', left(m ->> 'id', 200), 'currency', m ->> 'currency',
                   'amountMinor', tekil.signed_minor(m ->> 'amount', m ->> 'currency'),
                   'feeMinor', tekil.signed_minor(coalesce(m ->> 'fee', '0'), m ->> 'currency'))), '[]')
          into report.movements from jsonb_array_elements(body -> 'movements') m;
    end if;
    if report.currency is not null and (body ->> 'fee' is null or report.fee_minor is not null)
       and coalesce(report.amount_minor > 0, body ->> 'amount' is null and report.currency = paid.currency)
       and jsonb_path_exists(coalesce(report.movements, '[]'), '$[*].* ? (@ == null)') is not true then
        report.status := '{"disputed": "open", "dispute_won": "won", "dispute_lost": "lost", "dispute_inquiry": "inquiry",
                           "dispute_inquiry_closed": "inquiry_closed"}'::jsonb ->> (body ->> 'status');
    end if;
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
    select array[b ->> 'providerReference', b #>> '{otherReferences,0}'] from cast(replace(event_body, '\u0000', '') as jsonb) b
$$;
grant execute on function tekil.disputed_charges to tekil_engine;

-- The payment whose charge has one of these ids at the provider, as far as indexes know it.
create or replace function tekil.payment_of_charge(provider bigint, charges text[]) returns uuid
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(
        (select c.operation_id from tekil.prepared_charge c where c.provider_id = provider and c.reference = any (charges) limit 1),
        (select a.operation_id from tekil.charge_alias a
          where a.provider_id = provider and (a.alias = any (charges) or a.reference = any (charges)) limit 1),
        (select min(p.operation_id::text)::uuid from tekil.payment_reference r
          cross join lateral (select * from tekil.payment x where x.operation_id = r.operation_id offset 0) p
          where r.provider_reference = any (charges) and p.provider_id = provider and p.provider_reference = r.provider_reference
            and (select v.kind = 'generic' from tekil.provider v where v.provider_id = provider) -- the others have aliases, which are faster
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
       and r.provider_id = provider and r.source = 'event' and r.reference in (l.other_refs ->> 'dispute', l.provider_ref, l.original_ref)
$$;
grant execute on function tekil.name_dispute_lines(bigint, bigint[]) to tekil_engine;
