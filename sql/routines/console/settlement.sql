-- Settlement files, their lines, and payouts.

-- Settlement files, newest first by (imported_at, file_id), with what each declares. A file's day is the first that it
-- covers, in the provider's time zone, or null if it proves no period. posted_lines is set while a large file is being
-- posted.
create view console.settlement_file as
select f.file_id, v.name as provider, f.name, f.profile, f.format, f.kind, f.channel, f.state, f.why, f.proof, f.completeness,
       f.findings, f.sums, f.read_count, f.inserted_count, f.known_count, f.skipped_count, f.rejected_count, f.content_bytes,
       encode(f.content_sha256, 'hex') as content_sha256, f.consequences, f.version, f.imported_by, f.imported_at,
       (extract(epoch from f.imported_at) * 1000000)::bigint as imported_us,
       (extract(epoch from f.covers_from) * 1000000)::bigint as covers_from_us,
       (extract(epoch from f.covers_to) * 1000000)::bigint as covers_to_us,
       console.settlement_day(f.covers_from, coalesce(v.settlement_cut_off, '00:00'),
                              coalesce(v.settlement_zone, 'Europe/Istanbul'))::text as day,
       f.reason, case f.state when 'imported' then f.posted_lines end as posted_lines
  from tekil.settlement_file f
  join tekil.provider v on v.provider_id = f.provider_id;
grant select on console.settlement_file to tekil_support, tekil_auditor, tekil_admin;

-- The lines of settlement files, by (file_id, line_id), each with its payment and the rule that matched it. The
-- provider's and the merchant's references are masked for support.
create view console.settlement_line as
select l.line_id, l.file_id, l.record_no, l.physical_line, l.kind, l.provider_type, l.is_booked, l.amount_minor, l.currency,
       c.exponent, l.fee_minor, l.payment_id, l.refund_id, l.named_by, m.rule, p.invoice_id, n.name as merchant,
       coalesce(p.stage, p.status) as payment_status, p.amount_minor as payment_minor, p.currency as payment_currency,
       case when console.reads_customers() then l.provider_ref end as provider_reference,
       case when console.reads_customers() then l.merchant_ref end as merchant_reference,
       (extract(epoch from l.event_at) * 1000000)::bigint as event_us, l.booking_date::text as booked_on, l.value_date::text as value_on,
       w.withdrawal_id, w.reference as withdrawal_reference
  from tekil.settlement_line l
  left join tekil.settlement_match m on m.line_id = l.line_id
  left join tekil.payment p on p.operation_id = l.payment_id
  left join tekil.withdrawal w on w.withdrawal_id = coalesce(l.withdrawal_id, case l.kind when 'entry' then (
                select d.withdrawal_id from tekil.deposit d where d.line_id = l.line_id) end)
  left join tekil.merchant n on n.merchant_id = coalesce(p.merchant_id, w.merchant_id)
  left join tekil.currency c on c.code = l.currency;
grant select on console.settlement_line to tekil_support, tekil_auditor, tekil_admin;

-- A settlement file's open items, each with its case: unmatched lines, and payments and refunds that the file should
-- list. The difference is the file's amount less the ledger's, so it is positive if the file has more.
create view console.settlement_exception as
select x.consequence_id, x.file_id, x.line_id, l.physical_line, l.kind, x.payment_id, x.state, x.outcome, k.case_id,
       -- The first condition only chooses the index that leaves out a file's settled refunds.
       (x.state <> 'done' or x.outcome <> 'settled') and (x.state <> 'done' or k.case_id is not null) as is_open,
       case when x.refund_id is not null then r.amount_minor
            when l.line_id is null then - p.amount_minor
            when x.outcome in ('amount_mismatch', 'refund_mismatch') and p.currency = l.currency
            then l.amount_minor - case when r.status = 'Completed' then - r.amount_minor
                                       when r.refund_id is null and p.status = 'Completed' then coalesce(p.captured_minor, p.amount_minor)
                                       else 0 end
            when x.outcome = 'withdrawal_mismatch' and w.currency = l.currency and w.status = 'Completed'
            then l.amount_minor - sign(l.amount_minor)::int * w.amount_minor
            when x.outcome = 'corrected_line' then coalesce((x.facts ->> 'amountMinor')::bigint, 0) - l.amount_minor
            else l.amount_minor end as difference_minor,
       coalesce(l.currency, p.currency) as currency, c.exponent, p.invoice_id, m.name as merchant, coalesce(p.stage, p.status) as payment_status,
       w.withdrawal_id, w.reference as withdrawal_reference
  from tekil.settlement_consequence x
  left join lateral (select * from tekil.settlement_line y where y.line_id = x.line_id offset 0) l on true
  left join tekil.payment p on p.operation_id = coalesce(l.payment_id, x.payment_id)
  left join tekil.refund r on r.refund_id = coalesce(l.refund_id, x.refund_id)
  left join tekil.withdrawal w on w.withdrawal_id = l.withdrawal_id
  left join tekil.merchant m on m.merchant_id = coalesce(p.merchant_id, w.merchant_id)
  left join tekil.currency c on c.code = coalesce(l.currency, p.currency)
  -- What a case is about: the payment or withdrawal, else the line's own key.
  left join tekil.reconciliation_case k on k.kind = x.outcome and k.state = 'open'
        and k.subject = coalesce(l.payment_id, l.withdrawal_id,
                                 case when x.outcome = 'unexpected_withdrawal' and l.operation_ref ~* '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'
                                      then l.operation_ref::uuid end,
                                 case when l.occurrence > 1 then md5(l.line_key || ' ' || l.occurrence)::uuid else l.line_key end, x.payment_id);
grant select on console.settlement_exception to tekil_support, tekil_auditor, tekil_admin;

-- The unreadable records of settlement files, with the reason and their first bytes. These may name people, so they are
-- masked for support.
create view console.settlement_reject as
select r.file_id, r.record_no, r.physical_line, r.why, case when console.reads_customers() then r.raw end as raw, r.reason
  from tekil.settlement_reject r;
grant select on console.settlement_reject to tekil_support, tekil_auditor, tekil_admin;

-- The rules by which lines settle payments.
create view console.settlement_rule as select r.rule, r.meaning from tekil.settlement_rule r;
grant select on console.settlement_rule to tekil_support, tekil_auditor, tekil_admin;

-- Suggested matches, newest by proposal_id. `state` is proposed; accepted or refused by operators; or overtaken, if one
-- side was matched otherwise. Accept one with the action force_match on object_id and its evidence, and refuse one with
-- console.refuse_proposal.
create view console.settlement_proposal as
select p.proposal_id, p.rule, u.meaning, p.line_id, l.file_id, f.name as file_name, l.physical_line,
       coalesce(l.provider_ref, l.other_refs ->> 'bank', l.merchant_ref) as line_reference, l.amount_minor, l.currency, r.exponent,
       coalesce(l.value_date, l.booking_date, (l.event_at at time zone coalesce(v.settlement_zone, 'Europe/Istanbul'))::date) as line_on,
       v.name as provider, p.payment_id, y.invoice_id, m.name as merchant, coalesce(y.stage, y.status) as payment_status,
       (extract(epoch from y.created_at) * 1000000)::bigint as payment_created_us,
       (select jsonb_agg(jsonb_build_object('payoutId', o.payout_id, 'reference', o.names[1], 'merchantNo', o.merchant_no,
                   'cardScheme', o.card_scheme, 'amountMinor', o.amount_minor, 'paysOn', o.pays_on) order by o.payout_id)
          from tekil.payout o where o.payout_id = any (p.payouts)) as payouts,
       p.case_id, coalesce(p.case_id::text, 'proposal-' || p.proposal_id) as object_id,
       case when p.payment_id is null then '{}' else jsonb_build_object('payment', p.payment_id) end as evidence,
       case when p.outcome is not null then p.outcome
            when exists (select from tekil.settlement_match x where x.line_id = p.line_id)
                 or exists (select from tekil.settlement_match x where x.leg_id = p.payment_id)
                 or y.status = 'Failed'
                 or exists (select from tekil.deposit_arrival x where x.line_id = p.line_id)
                 or exists (select from tekil.payout_standing x
                             where x.payout_id = any (p.payouts) and x.outcome <> 'payout_not_arrived' and not x.awaits_debit) then 'overtaken'
            else 'proposed' end as state,
       (extract(epoch from p.at) * 1000000)::bigint as proposed_us, p.ended_by, (extract(epoch from p.ended_at) * 1000000)::bigint as ended_us,
       p.reason
  from tekil.settlement_proposal p
  join tekil.settlement_rule u on u.rule = p.rule
  join tekil.settlement_line l on l.line_id = p.line_id
  join tekil.settlement_file f on f.file_id = l.file_id
  join tekil.provider v on v.provider_id = l.provider_id
  join tekil.currency r on r.code = l.currency
  left join tekil.payment y on y.operation_id = p.payment_id
  left join tekil.merchant m on m.merchant_id = y.merchant_id;
grant select on console.settlement_proposal to tekil_support, tekil_auditor, tekil_admin;

-- Refuses a suggested match. It needs no approval, because it changes no payment and no account.
create function console.refuse_proposal(client_action_id uuid, proposal_id bigint, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.refuse_proposal', jsonb_build_array(proposal_id, reason));
begin
    if answer is null then
        answer := tekil.refuse_proposal(tekil.caller(), proposal_id, reason);
        perform tekil.end_act(client_action_id, 'desk.refuse_proposal', concat('proposal ', proposal_id), answer, '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.refuse_proposal(uuid, bigint, text) to tekil_operations;

-- Payouts and their deposits, by (pays_on, payout_id). A payout is late after three business days. Of several parts,
-- the last one's deposit is shown. `state` is held (its file awaits approval), expected, late, written_off, arrived,
-- short, over, failed, or offset (later deductions left nothing). A negative amount is a debit of the bank account.
create view console.payout as
select p.payout_id, v.name as provider, p.file_id, f.name as file_name, p.line_id, p.names[1] as reference, p.merchant_no,
       p.card_scheme, p.amount_minor, p.currency, r.exponent, p.pays_on, console.due_day(console.banking_day(p.pays_on), 3) as due_on,
       case when s.has_failed and s.missing_minor = 0 then 'failed'
            when p.amount_minor = 0 and s.parts = 0 and s.missing_minor = 0 then 'offset'
            when s.outcome <> 'payout_not_arrived' then substr(s.outcome, 8)
            when p.written_off_minor <> 0 then 'written_off'
            when f.consequences = 'held' then 'held'
            when current_date > console.due_day(console.banking_day(p.pays_on), 3) then 'late' else 'expected' end as state,
       s.arrived_minor, nullif(p.written_off_minor, 0) as written_off_minor, a.rule, a.arrival_id, a.made_by,
       (extract(epoch from a.at) * 1000000)::bigint as matched_us,
       (select c.case_id from tekil.reconciliation_case c
         where c.kind in ('payout_short', 'payout_over', 'payout_not_arrived') and c.subject = p.payout_id and c.state = 'open'
         order by c.case_id desc limit 1) as case_id
  from tekil.payout p
  join tekil.provider v on v.provider_id = p.provider_id
  join tekil.settlement_file f on f.file_id = p.file_id
  join tekil.currency r on r.code = p.currency
  join tekil.payout_standing s on s.payout_id = p.payout_id
  left join tekil.payout_arrival a on a.payout_id = p.payout_id and a.arrival_id = s.arrival_id;
grant select on console.payout to tekil_support, tekil_auditor, tekil_admin;

-- The parts in which payouts were received, by (payout_id, part). console.deposit has each part's deposits.
create view console.payout_arrival as
select a.payout_id, a.part, a.arrival_id, a.arrived_minor, a.rule, a.made_by, (extract(epoch from a.at) * 1000000)::bigint as matched_us
  from tekil.payout_arrival a;
grant select on console.payout_arrival to tekil_support, tekil_auditor, tekil_admin;

-- The credits on bank statements, each once, by (came_on, line_id). One without an arrival is not matched to a payout,
-- and a held one is in a file that awaits approval. Deposits that the bank reversed and returned withdrawals are left
-- out.
create view console.deposit as
select d.line_id, d.file_id, f.name as file_name, l.physical_line, l.other_refs ->> 'bank' as bank_reference, d.amount_minor,
       d.currency, r.exponent, d.came_on, a.arrival_id, f.consequences = 'held' as is_held
  from tekil.deposit d
  join tekil.settlement_file f on f.file_id = d.file_id
  join tekil.settlement_line l on l.line_id = d.line_id
  join tekil.currency r on r.code = d.currency
  left join tekil.deposit_arrival a on a.line_id = d.line_id
 where d.amount_minor > 0 and d.taken_back_by is null and d.withdrawal_id is null and (d.is_counted or f.consequences = 'held');
grant select on console.deposit to tekil_support, tekil_auditor, tekil_admin;

-- Debits of bank accounts, each once, with the columns of console.deposit and negative amounts. One with an arrival is a negative payout,
-- or a payout that was returned.
create view console.bank_debit as
select d.line_id, d.file_id, f.name as file_name, l.physical_line, l.other_refs ->> 'bank' as bank_reference, d.amount_minor,
       d.currency, r.exponent, d.came_on, a.arrival_id, false as is_held
  from tekil.deposit d
  join tekil.settlement_file f on f.file_id = d.file_id
  join tekil.settlement_line l on l.line_id = d.line_id
  join tekil.currency r on r.code = d.currency
  left join tekil.deposit_arrival a on a.line_id = d.line_id
 where d.amount_minor < 0 and (a.arrival_id is not null or exists (select from tekil.open_debit o where o.line_id = d.line_id));
grant select on console.bank_debit to tekil_support, tekil_auditor, tekil_admin;

-- The payments that were completed on some days, and how much of them settlement files have matched. `day_starts` and
-- `until_us` bound the days. Payments are found through their first ledger entry, because an index on
-- payment.completed_at would make every charge update all indexes of its payment.
create function console.completed_payments(day_starts bigint[], until_us bigint)
    returns table (at_us bigint, provider text, currency text, exponent smallint, payments bigint,
                   charged_minor numeric, matched bigint, matched_minor numeric)
    language plpgsql stable security definer rows 30
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    starts constant timestamptz[] := array(
        select timestamptz 'epoch' + interval '1 microsecond' * s from unnest(day_starts) s order by 1);
    until constant timestamptz := timestamptz 'epoch' + interval '1 microsecond' * until_us;
begin
    return query
    select day_starts[d.day], v.name::text, d.currency, c.exponent, d.payments, d.charged, d.matched, d.matched_minor
      from (select width_bucket(e.posted_at, starts) as day, p.provider_id, p.currency, count(*) as payments,
                   sum(p.charged_minor) as charged, count(m.amount_minor) as matched,
                   sum(m.amount_minor) as matched_minor
              from tekil.ledger_entry e
             cross join lateral (
                   -- Only a case's booking or a resolution's excess changes what was charged.
                   select x.provider_id, x.currency,
                          case when exists (select from tekil.case_booking b
                                             where b.operation_id = x.operation_id offset 0)
                                 or exists (select from tekil.ledger_entry n
                                             where n.transaction_id = x.operation_id and n.line = 4 offset 0)
                               then (tekil.payment_cost(x)).charged_minor
                               else coalesce(x.captured_minor, x.amount_minor) end as charged_minor
                     from tekil.payment x where x.operation_id = e.transaction_id and x.status = 'Completed' offset 0) p
             cross join lateral (
                   select sum(l.amount_minor) as amount_minor from tekil.settlement_line l
                    where l.payment_id = e.transaction_id and l.kind = 'sale' and l.currency = p.currency
                      and (select true from tekil.settlement_match x where x.line_id = l.line_id)) m
             where e.posted_at >= starts[1] and e.posted_at < until and e.line = 1 group by 1, 2, 3) d
      join tekil.provider v on v.provider_id = d.provider_id
      join tekil.currency c on c.code = d.currency;
end
$$;
grant execute on function console.completed_payments to tekil_support, tekil_auditor, tekil_admin;
