-- What is still open at the end of a day. Each item is resolved or carried before the close.

-- What is still open of everything that began before the end of `last_day`, with the newest note that carries it. Missing and
-- quarantined files count only for their own day, because nothing may ever replace them. `object_id` names the payment, withdrawal, case,
-- file or provider that the item is about; `detail` is a case's kind, a file's name, the day of a missing file or statement or of a deposit,
-- an invoice or a payout's reference. Clearing and cases have their amounts at the end of the day. A late payout is listed until a case
-- covers it. Money in transit is no exception: reported money makes a clearing item only seven business days after it became available.
create or replace function tekil.day_checklist(last_day date) returns setof tekil.closed_day_item
    language plpgsql stable rows 100
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    result tekil.closed_day_item; -- a column that a later release adds stays null
    period_end constant timestamptz := (select max(d.ends_at) from tekil.days_to_close(last_day) d); -- bounds the index scans
    first_day constant date := (select min(d.day) from tekil.days_to_close(last_day) d);
    zone constant text := (select c.time_zone from tekil.ledger_calendar c where c.only_row);
    paid_later constant text[] := '{bank_debit,bank_transfer,credit_approval}'; -- such a pending payment is listed once it is overdue
begin
    for result in
    with days as materialized (select * from tekil.days_to_close(last_day)),
    period as materialized (select min(d.starts_at) as starts_at, max(d.ends_at) as ends_at from days d),
    items (item, kind, object_id, provider_id, detail, amount_minor, currency, since) as (
        select concat_ws('/', 'missing_file', u.provider_id, to_char(d.day, 'YYYY-MM-DD')), 'missing_file', u.provider_id::text, u.provider_id,
               to_char(d.day, 'YYYY-MM-DD'), null::numeric, null::text, u.since
          from days d cross join lateral tekil.unreported_activity(tstzrange(d.starts_at, d.ends_at)) u
        union all
        select w.kind || '/' || w.object_id,
               case when w.status = 'Unknown' then 'unknown_' || w.kind when w.kind = 'file' then 'held_file'
                    when w.cause in ('suspense', 'debt') then w.cause else 'case' end,
               w.object_id, w.provider_id,
               case w.kind when 'case' then w.cause else w.reference end,
               case w.kind when 'case' then tekil.case_amount(w.object_id::bigint, p.ends_at) else w.amount_minor end, w.currency, w.opened_at
          from period p join tekil.waiting_item w on w.opened_at < p.ends_at
         where w.kind in ('withdrawal', 'case', 'file') and w.status <> 'quarantined'
        union all -- a file of these days is imported after them
        select 'case/' || c.case_id, case c.kind when 'suspense' then 'suspense' else 'case' end, c.case_id::text, c.provider_id, c.kind,
               c.at_risk_minor, c.currency, tekil.day_start(greatest(d.day, first_day), zone)
          from tekil.reconciliation_case c cross join lateral (select min(x.day) as day from tekil.case_days(c) x) d
         where c.state = 'open' and c.opened_at >= period_end and d.day <= last_day
        union all -- also the pending ones, which are not in the inbox yet: their money may belong to these days
        select 'payment/' || r.operation_id, 'unknown_payment', r.operation_id::text, r.provider_id, r.invoice_id, r.amount_minor, r.currency,
               r.created_at
          from tekil.idempotency_record r
         where r.status = 'Unknown' and r.kind = 'payment' and r.created_at < period_end
           and (exists (select from tekil.current_pending_report n where n.operation_id = r.operation_id and n.reason = any (paid_later))
                and exists (select from tekil.payment p
                             where p.operation_id = r.operation_id and p.unknown_reason not in ('not_found', 'amount_mismatch'))) is not true
        union all -- a pending one has its step's amount and time
        select 'payment/' || u.operation_id, 'unknown_payment', u.operation_id::text, u.provider_id, u.invoice_id,
               coalesce(s.amount_minor, u.amount_minor), u.currency, coalesce(s.created_at, u.since)
          from tekil.unknown_staged_payment u
          left join lateral (select x.reason from tekil.current_pending_report x where x.operation_id = u.pending_id limit 1) n on true
          left join lateral (select x.amount_minor, x.created_at from tekil.payment_step x
                              where x.operation_id = u.pending_id and n.reason <> all (paid_later) limit 1) s on true
         where u.created_at < period_end and coalesce(s.created_at, u.since) < period_end and (n.reason = any (paid_later)) is not true
        union all
        select 'refund/' || f.refund_id, 'unknown_refund', f.operation_id::text, f.provider_id,
               (select x.invoice_id from tekil.payment x where x.operation_id = f.operation_id), f.amount_minor, f.currency, f.created_at
          from tekil.refund f where f.status = 'Unknown' and f.created_at < period_end
        union all
        select 'file/' || f.file_id, 'quarantined_file', f.file_id::text, f.provider_id, f.name, null, null, f.imported_at
          from period p join tekil.quarantined_file f on f.imported_at >= p.starts_at and f.imported_at < p.ends_at
        union all
        select 'payout/' || o.payout_id, 'late_payout', o.payout_id::text, o.provider_id, o.reference, o.amount_minor, o.currency,
               tekil.day_start(o.due_on, (select min(x.time_zone) from days x))
          from period p join tekil.missing_payout o on coalesce(o.case_opened_at, 'infinity') >= p.ends_at
         where o.pays_on < last_day and o.due_on <= last_day
        union all
        select concat_ws('/', 'clearing', i.provider_id, i.currency), 'clearing', i.provider_id::text, i.provider_id, null,
               tekil.clearing_balance(i.provider_id, i.currency, (select p.ends_at from period p)), i.currency, min(i.since)
          from (select * from tekil.oldest_clearing_items() union all table tekil.other_clearing_item) i
         where i.since < (select p.ends_at from period p) and i.kind <> 'payout'
           and case when i.kind in ('reported', 'balance') then last_day >= console.due_day(greatest(i.since::date, (
                        select f.available_on from tekil.clearing_file f
                         where f.file_id = substring(i.subject from '^file/(.*)')::bigint and f.currency = i.currency)), 7) else true end
         group by i.provider_id, i.currency
        union all
        select 'deposit/' || u.line_id, case when u.proposal_id is null then 'unmatched_deposit' else 'suggested_deposit' end,
               coalesce(u.proposal_id::text, 'payout/' || u.payout_id, (select 'file/' || d.file_id from tekil.deposit d where d.line_id = u.line_id)),
               u.provider_id, to_char(u.came_on, 'YYYY-MM-DD'), u.amount_minor, u.currency, tekil.day_start(u.came_on, zone)
          from tekil.unposted_deposits(first_day, last_day) u where first_day is not null -- a closed day has no new items
        union all
        select concat_ws('/', 'missing_statement', u.provider_id, u.currency, to_char(u.due_on, 'YYYY-MM-DD')), 'missing_statement',
               u.provider_id::text, u.provider_id, to_char(u.due_on, 'YYYY-MM-DD'), u.amount_minor, u.currency, tekil.day_start(u.due_on, zone)
          from tekil.uncovered_payouts(last_day) u where first_day is not null
        union all
        select 'bank/' || b.currency, 'bank_difference', b.currency, null, null, b.matched_minor - b.posted_minor, b.currency, p.starts_at
          from period p, tekil.bank_comparison((select min(d.day) from days d), last_day) b where b.matched_minor <> b.posted_minor)
    select last_day, i.*, c.note, c.operator_id, c.carried_at
      from items i
      left join lateral (select * from tekil.day_carry x where x.item = i.item and x.day between first_day and last_day
                          order by x.carried_at desc limit 1) c on true
    loop
        return next result;
    end loop;
end
$$;

-- Carries checklist items into the next day, or replaces their notes. Without a list it carries every item that has no note yet.
create or replace function tekil.carry_day_items(me tekil.operator, last_day date, items text[], note text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    problem constant text := coalesce(case when not tekil.works_on_desk(me.role) then 'not_allowed' end,
                                      tekil.day_problem(last_day), tekil.text_problem(note, 2000, true));
    moment constant timestamptz := clock_timestamp();
    carried bigint;
begin
    if problem is not null then
        return tekil.answer(problem);
    end if;
    insert into tekil.day_carry (day, item, kind, amount_minor, currency, note, operator_id, carried_at)
    select last_day, i.item, i.kind, i.amount_minor, i.currency, carry_day_items.note, me.operator_id, moment
      from tekil.day_checklist(last_day) i
     where items is null and i.note is null or i.item in (select unnest(items))
     order by i.item
    on conflict (item, day) do update
       set amount_minor = excluded.amount_minor, note = excluded.note, operator_id = excluded.operator_id, carried_at = excluded.carried_at;
    get diagnostics carried = row_count;
    return tekil.answer(case when carried = 0 then 'no_change' else 'done' end, jsonb_build_object('count', carried));
end
$$;

-- What a case had at risk just before an instant, or has now if it opened later.
-- Changes are kept only until their day is closed.
create or replace function tekil.case_amount(of_case bigint, until timestamptz) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce((select h.earlier_minor from tekil.case_amount_change h
                      where h.case_id = of_case and h.changed_at >= until and c.opened_at < until
                      order by h.changed_at limit 1),
                    c.at_risk_minor)
      from tekil.reconciliation_case c where c.case_id = of_case
$$;

-- Stores a case's amount before it changes, for tekil.case_amount.
create or replace function tekil.keep_case_amount() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    insert into tekil.case_amount_change (case_id, changed_at, earlier_minor) values (old.case_id, clock_timestamp(), old.at_risk_minor);
    return null;
end
$$;
