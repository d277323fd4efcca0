-- The action record_dispute: an operator enters a dispute that no event or file has reported, or its outcome.
--
-- The entry is one more report. Its preview derives the payment's disputes with and without it, so the approver sees
-- the difference that will be posted.

-- The effect of an entry, or the reason to refuse it.
create or replace function tekil.preview_dispute_entry(object_id text, amount_minor bigint, evidence jsonb)
    returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = tekil.uuid_of(object_id));
    charged constant bigint := coalesce(paid.captured_minor, paid.amount_minor);
    continues constant boolean := evidence -> 'dispute' ? 'disputeId';
    report constant tekil.dispute_report := tekil.entered_dispute(paid, amount_minor, evidence);
    look tekil.action_look;
    disputes tekil.dispute[];
    entries tekil.effect_preview[];
    contradiction bigint;
begin
    look.object_id := paid.operation_id::text;
    look.operation_id := paid.operation_id;
    look.object_version := (select count(*) from tekil.dispute_report r where r.operation_id = paid.operation_id);
    look.amount_minor := report.amount_minor;
    look.currency := report.currency;
    look.facts := jsonb_build_object('status', paid.status, 'remainsMinor', charged);

    look.code := case
        when paid.operation_id is null then 'no_such_object'
        when paid.status <> 'Completed' and (paid.status = 'Failed' and continues) is not true
          or (select v.kind from tekil.provider v where v.provider_id = paid.provider_id) = 'internal'
        then 'object_state'
        when report.status is null then 'evidence_invalid'
        when report.amount_minor <= 0 or abs(report.fee_minor) > greatest(report.amount_minor, 1000000)
        then 'amount_invalid'
        when amount_minor > charged and not continues then 'exceeds' end;
    if look.code is not null then
        return look;
    end if;

    disputes := array(select d from tekil.reported_disputes(paid, report) d);
    entries := tekil.dispute_entries(paid, report, '{}');
    look.effect := tekil.effect_json(entries) || jsonb_build_object('dispute', jsonb_strip_nulls(jsonb_build_object(
        'status', report.status, 'reference', report.reference, 'reason', report.reason,
        'isAnswered', report.is_answered, 'evidenceDueAt', tekil.utc_text(report.evidence_due_at),
        'feeMinor', report.fee_minor,
        'isNew', cardinality(disputes) > (select count(*) from tekil.reported_disputes(paid)))));

    -- Money that a case holds for this dispute pays first, and so lowers the debt.
    contradiction := (select c.case_id from tekil.reconciliation_case c
                       where c.kind = 'dispute_contradicted' and c.subject = paid.operation_id and c.state = 'open');
    look.warnings := tekil.debt_warning(entries || tekil.held_entries(contradiction))
        || case when tekil.posts_disputes(paid, disputes) then '[]' else '["booked_separately"]' end::jsonb;
    return look;
end
$$;

-- Stores an approved record_dispute as a report, and applies it.
create or replace function tekil.run_dispute_entry(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    report tekil.dispute_report := (select tekil.entered_dispute(p, held.amount_minor, held.evidence)
                                      from tekil.payment p where p.operation_id = held.operation_id);
begin
    report.reported_by := posted_by;
    perform tekil.add_dispute_report(report, held.lease_holder);
    return tekil.action_run(state => 'executed', facts => '{}');
end
$$;

-- An operator's entry as a report. The evidence's member `dispute` is a dispute object of the Tekil protocol without
-- its amount. With `disputeId` it continues that record. The status is null if the entry is not valid.
create or replace function tekil.entered_dispute(paid tekil.payment, amount_minor bigint, evidence jsonb)
    returns tekil.dispute_report
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    entry constant jsonb :=
        case jsonb_typeof(evidence -> 'dispute') when 'object' then evidence -> 'dispute' else '{}' end;
    known tekil.dispute;
    report tekil.dispute_report := tekil.read_dispute_report(paid, entry);
begin
    select * into known from tekil.dispute d
     where d.dispute_id = tekil.uuid_of(entry ->> 'disputeId') and d.operation_id = paid.operation_id
       and d.status <> 'voided';
    report.source := 'operator';
    report.reference := coalesce(known.reference, report.reference);
    report.line_id := known.line_ids[1];
    report.amount_minor := coalesce(amount_minor, known.amount_minor, paid.captured_minor, paid.amount_minor);
    report.currency := coalesce(known.currency, paid.currency);
    if known.is_inquiry then -- answering or closing it takes no money
        report.status := case report.status when 'open' then 'inquiry' when 'won' then 'inquiry_closed'
                                            else report.status end;
    end if;

    if entry - '{status,disputeId,disputeReference,reason,evidenceDueAt,fee,isAnswered}'::text[] <> '{}'
       or known.dispute_id is null and (entry ? 'disputeId' or report.reference is null)
       or entry ->> 'evidenceDueAt' is not null and report.evidence_due_at is null
       or tekil.text_problem(entry ->> 'reason', 200, false) is not null
       or tekil.text_problem(entry ->> 'disputeReference', 200, false) is not null then
        report.status := null;
    end if;

    if known.dispute_id is null then
        select * into known from tekil.dispute d
         where d.operation_id = paid.operation_id and d.reference = report.reference and d.status <> 'voided' limit 1;
    end if;
    return tekil.with_rounds(paid, report, known);
end
$$;

-- For previews: the entries that a payment's disputes would post with one more report, or without some lines.
create or replace function tekil.dispute_entries(paid tekil.payment, pending tekil.dispute_report,
    without_lines bigint[]) returns tekil.effect_preview[]
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    with state as materialized (
        select array(select d from tekil.reported_disputes(paid, pending, without_lines) d) as after,
               array(select d from tekil.reported_disputes(paid) d) as before),
    change as (
        select d.currency, d.taken_minor * s.sign as taken, d.fee_currency, d.fee_minor * s.sign as fee
          from state, lateral (values (1, state.after), (-1, state.before)) s (sign, disputes), unnest(s.disputes) d),
    -- Who pays, and how much. An account that is closed or does not exist yet is shown by its purpose.
    posting (place, account_id, purpose, minor, currency) as (
        select 1, (select a.account_id from tekil.account a
                    where a.account_id = (paid).collection_account_id and a.status = 'open'),
               'suspense', sum(c.taken), (paid).currency
          from change c
         where c.currency = (paid).currency and tekil.posts_disputes(paid, (select after from state))
        union all
        select 2, (select a.account_id from tekil.account a
                    where (a.collection_of, a.currency, a.purpose) = ((paid).merchant_id, c.fee_currency, o.purpose)),
               o.purpose, sum(c.fee), c.fee_currency
          from change c, tekil.dispute_fee_purpose(paid, c.fee_currency) o (purpose)
         where (paid).source <> 'account'
         group by c.fee_currency, o.purpose),
    entry as (
        select row_number() over (order by p.place, p.currency, s.minor) as line, s.account_id, s.purpose, s.minor,
               p.currency
          from posting p
         cross join lateral (values (p.account_id, p.purpose, -p.minor),
                                    (null, 'clearing', p.minor)) s (account_id, purpose, minor)
         where p.minor <> 0)
    select array_agg(tekil.effect_preview(
               part => 'entry', line => e.line::smallint, account_id => e.account_id, amount_minor => e.minor::bigint,
               currency => e.currency, facts => jsonb_build_object('purpose', e.purpose)))
      from entry e
$$;
