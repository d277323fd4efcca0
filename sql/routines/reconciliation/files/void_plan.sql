-- What a void would reverse. The preview and the execution use the same plan.

-- The effect of void_settlement. Entries are summed by account. Approval limits apply to the largest total of one currency.
create or replace function tekil.preview_void(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    is_read_only constant boolean := current_setting('transaction_read_only')::boolean;
    requested tekil.action_request;
    look tekil.action_look;
    file tekil.settlement_file;
    plan tekil.void_plan;
    gone bigint[];
    effect record;
    entries tekil.effect_preview[];
begin
    select * into file from tekil.settlement_file f where f.file_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end;
    look.object_id := file.file_id::text;
    look.object_version := file.version;
    look.facts := jsonb_build_object('file', file.name, 'state', file.state, 'consequences', file.consequences);
    look.code := case when not found then 'no_such_object' when file.state <> 'imported' or file.consequences = 'held' then 'object_state' end;
    if look.code is not null then
        return look;
    end if;
    plan := tekil.plan_void(file);
    -- The chargeback lines whose place no other file's line takes.
    gone := array(select l.line_id from unnest(plan.lines) i (line_id) join tekil.settlement_line l using (line_id)
                   where l.kind in ('chargeback', 'chargeback_reversal') and l.payment_id is not null
                     and not exists (select from tekil.settlement_line o, tekil.told_elsewhere(o) e (file_id)
                                      where o.payment_id = l.payment_id and (o.kind, o.amount_minor) = (l.kind, l.amount_minor) and e.file_id = l.file_id));
    if tekil.is_small_void(file, plan) and not is_read_only then
        select * into effect from tekil.dry_run_void(file);
    else
        select * into effect from tekil.forecast_void(plan, gone);
    end if;
    select array_agg(row (null, 'entry', s.line, s.account_id, s.minor, s.currency, null, jsonb_build_object('purpose', s.purpose))::tekil.effect_preview)
      into entries
      from (select row_number() over (order by e.currency, sum(e.minor), e.account_id, e.purpose) as line, e.account_id, e.purpose,
                   sum(e.minor) as minor, e.currency
              from jsonb_to_recordset(effect.entries) e (account_id bigint, purpose text, minor bigint, currency text)
             group by e.account_id, e.purpose, e.currency having sum(e.minor) <> 0) s;
    select sum(e.amount_minor), e.currency into look.amount_minor, look.currency
      from unnest(entries) e join tekil.currency u on u.code = e.currency where e.amount_minor > 0
     group by e.currency, u.exponent order by sum(e.amount_minor) / 10::numeric ^ u.exponent desc, e.currency limit 1;
    look.effect := tekil.effect_json(entries) || jsonb_build_object('file', file.name, 'voids', jsonb_build_object(
        'lines', cardinality(plan.lines), 'inheritedLines', file.inserted_count - cardinality(plan.lines),
        'matches', (select count(*) from unnest(plan.lines) i (line_id) join tekil.settlement_match m using (line_id)),
        'chargebacks', cardinality(gone),
        'payouts', (select count(*) from tekil.payout p where p.payout_id = any (plan.dropped) and p.file_id = file.file_id),
        'deposits', (select count(*) from unnest(plan.lines) i (line_id) join tekil.deposit d using (line_id)),
        'arrivals', cardinality(plan.arrivals),
        'cases', effect.cases, 'outcomes', effect.outcomes));
    -- The console reads a request without write access. Approval and execution repeat the dry run.
    if tekil.is_small_void(file, plan) and is_read_only then
        select * into requested from tekil.action_request r
         where r.kind = 'void_settlement' and r.object_id = look.object_id and r.state in ('pending', 'sent_back', 'approved')
         order by r.updated_at desc limit 1;
        if found then
            select requested.effect, requested.amount_minor, requested.currency into look.effect, look.amount_minor, look.currency;
        end if;
    end if;
    look.warnings := tekil.debt_warning(entries) || to_jsonb(array_remove(array[
        case when exists (select from tekil.settlement_file f
                           where f.provider_id = file.provider_id and f.file_id > file.file_id and f.state = 'imported' and f.known_count > 0
                             and not exists (select from tekil.settlement_repeat r where r.file_id = f.file_id)
                             and f.imported_at < (select v.applied_at from tekil.schema_version v where v.version = 58))
             then 'overlap_not_recorded' end,
        case when tekil.is_small_void(file, plan) then null
             when exists (select from tekil.payout p where p.payout_id = any (plan.reopened) and p.file_id <> file.file_id)
                  or cardinality(plan.arrivals) > 0 and cardinality(plan.summed_files) > 0 then 'payouts_matched_again' end,
        case when tekil.is_small_void(file, plan) then null
             when cardinality(plan.siblings) > 0 or exists (select from tekil.settlement_repeat r where r.line_id = any (plan.lines))
             then 'lines_posted_afterwards' end,
        case when file.channel = 'provider' then 'fetch_again' end], null));
    return look;
end
$$;

-- What voiding a file takes back. Its preview and its execution both start from this plan.
--   lines         the file's lines, less those that another file inherits unchanged
--   siblings      lines of other files that counted as repeats of these, or as second charges beside them
--   summed_files  other files whose sums are made into payouts again, because they were netted with this file's
--   dropped       payouts that go; reopened: those and all others whose deposits are unmatched
--   postings      ledger transactions that are reversed; of a batch of fees, only the share of `lines`
--   facts         what its lines and absences added to cases; cases: those that have no other fact
create type tekil.void_plan as (
    file_id bigint, lines bigint[], siblings bigint[], summed_files bigint[], dropped uuid[], reopened uuid[],
    arrivals uuid[], postings uuid[], facts text[], cases bigint[]);

create or replace function tekil.plan_void(file tekil.settlement_file) returns tekil.void_plan
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    plan tekil.void_plan;
    heirs constant tekil.settlement_repeat[] := array(select h from tekil.line_heirs(file.file_id) h);
    kept_ids bigint[];
    kept_places bigint[];
begin
    plan.file_id := file.file_id;
    select array_agg(l.line_id), array_agg(l.physical_line) into kept_ids, kept_places
      from unnest(heirs) h join tekil.settlement_line l using (line_id) where h.replacement is null;
    plan.lines := array(select l.line_id from tekil.settlement_line l where l.file_id = file.file_id
                        except select unnest(kept_ids) order by 1);
    plan.siblings := array(
        with nameless as materialized (
            select l.kind, l.amount_minor, l.provider_ref, l.event_at from unnest(plan.lines) i (line_id) join tekil.settlement_line l using (line_id)
             where l.payment_id is null and l.amount_minor is not null and l.event_at is not null)
        select o.line_id from unnest(plan.lines) i (line_id) join tekil.settlement_line l using (line_id)
          join tekil.settlement_line o on o.payment_id = l.payment_id and o.kind = l.kind and o.file_id <> l.file_id
        union
        select o.line_id from unnest(plan.lines) i (line_id) join tekil.settlement_line l using (line_id)
          join tekil.settlement_line o on o.withdrawal_id = l.withdrawal_id and o.file_id <> l.file_id
        union
        select o.line_id from tekil.settlement_line o
         where o.provider_id = file.provider_id and o.payment_id is null and o.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
           and o.file_id <> file.file_id
           and ((o.kind, o.amount_minor, o.provider_ref) in (select n.kind, n.amount_minor, n.provider_ref from nameless n where n.provider_ref is not null)
                or (o.kind, o.amount_minor, o.event_at) in (select n.kind, n.amount_minor, n.event_at from nameless n where n.provider_ref is null))
         order by 1);

    with recursive summed (file_id) as (
        select file.file_id
        union select h.file_id from unnest(heirs) h
        union select l.file_id from unnest(plan.siblings) i (line_id) join tekil.settlement_line l using (line_id)
               where not exists (select from tekil.settlement_match m where m.line_id = l.line_id)
        union select c.file_id from summed s join tekil.payout p using (file_id) join tekil.payout_change c using (payout_id))
    select coalesce(array_agg(f.file_id order by f.file_id), '{}') into plan.summed_files
      from summed s join tekil.settlement_file f using (file_id)
     where f.file_id <> file.file_id and f.kind = 'settlement' and f.consequences <> 'held';
    plan.dropped := array(
        select p.payout_id from tekil.payout p
         where p.file_id = any (plan.summed_files) and p.line_id is null
            or p.file_id = file.file_id and (p.line_id is null or p.line_id = any (plan.lines))
               and not exists (select from tekil.payout_line i join tekil.settlement_file f using (file_id)
                                where i.provider_id = p.provider_id and i.reference = p.names[1] and f.file_id <> file.file_id
                                  and f.consequences <> 'held')
         order by 1);
    plan.arrivals := array(select a.arrival_id from tekil.payout_arrival a where a.payout_id = any (plan.dropped)
                           union select a.arrival_id from unnest(plan.lines) i (line_id) join tekil.deposit_arrival a using (line_id)
                           union -- matches by a trace id that only this file has
                           select a.arrival_id from tekil.applied_trace t
                             join tekil.payout p on p.provider_id = t.provider_id and p.names[1] = t.reference
                             join tekil.payout_arrival a using (payout_id) join tekil.deposit_arrival d using (arrival_id)
                            where t.file_id = file.file_id and a.made_by like 'engine %' and tekil.names_in_deposit(d.line_id, array[t.trace])
                              and not exists (select from tekil.applied_trace o where o.file_id <> t.file_id
                                                 and (o.provider_id, o.reference, o.trace) = (t.provider_id, t.reference, t.trace)));
    plan.reopened := array(select unnest(plan.dropped)
                           union select a.payout_id from tekil.payout_arrival a where a.arrival_id = any (plan.arrivals) order by 1);
    plan.postings := array(
        select distinct t.transaction_id
          from (select coalesce(case k.kind when 'fee' then c.fee_batch_id end, tekil.clearing_id(k.kind, c.line_id::text))
                  from unnest(plan.lines) i (line_id) join tekil.clearing_line c using (line_id)
                 cross join lateral (values ('fee', c.fee_minor), ('adjustment', c.adjusted_minor)) k (kind, minor) where k.minor <> 0
                union all
                select tekil.clearing_id('payout', c.payout_id || ' ' || n) from tekil.clearing_payout c, generate_series(1, c.postings) n
                 where c.payout_id = any (plan.reopened)
                union all
                select s.transaction_id from tekil.settlement_posting s
                 where s.line_id = any (plan.lines) and s.part <> 'fee' or s.file_id = file.file_id or s.payout_id = any (plan.dropped)
                    or s.payout_id = any (plan.reopened) and s.part in ('other_payout', 'written_off_payout')
                union all
                select md5('write-off ' || c.case_id)::uuid from tekil.reconciliation_case c where c.subject = any (plan.reopened)) x (transaction_id)
          join tekil.ledger_transaction t using (transaction_id)
         where not exists (select from tekil.voided_posting v where v.transaction_id = t.transaction_id) order by 1);

    -- A correction's fact names the file of the line that it corrects.
    with voided as materialized (
        select f.case_id, concat_ws(' ', f.kind, f.subject, f.truth) as name from tekil.reconciliation_case_fact f
         where not f.is_voided
           and (f.facts ->> 'fileId' = file.file_id::text
                and (coalesce((f.facts ->> 'lineId')::bigint = any (kept_ids), (f.facts ->> 'physicalLine')::bigint = any (kept_places))) is not true
                or f.kind = 'corrected_line' and f.truth in (
                    select l.line_key || ' ' || (c.facts ->> 'hash') from tekil.settlement_consequence c join tekil.settlement_line l using (line_id)
                     where c.file_id = file.file_id and c.is_corrected)))
    select array(select v.name from voided v),
           array(select v.case_id from voided v group by v.case_id
                 having count(*) = (select count(*) from tekil.reconciliation_case_fact f where f.case_id = v.case_id and not f.is_voided) order by 1)
      into plan.facts, plan.cases;
    return plan;
end
$$;

-- The ledger entries of a plan's postings. A batch of fees has a pair for each voided line. `cause` is set on the
-- side of a merchant's collection account; see tekil.reverse_write_offs. Postings of one kind and `subject` belong to
-- the same figure of the period report.
create or replace function tekil.entries_to_void(plan tekil.void_plan)
    returns table (account_id bigint, amount_minor bigint, currency text, posted_at timestamptz, cause uuid, kind text,
                   subject text)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    lines constant bigint[] := plan.lines;
begin
    return query
    select e.account_id, coalesce(case e.line when 1 then -1 else 1 end * f.amount_minor, e.amount_minor), e.currency,
           e.posted_at,
           case when 'collection' = case e.line when 1 then s.debit else s.credit end then tekil.settlement_cause(
                    coalesce(f.payment_id, s.payment_id), s.withdrawal_id, s.payout_id, s.line_id) end,
           (select x.kind from tekil.ledger_transaction x where x.transaction_id = t.id), coalesce(s.debit, t.id::text)
      from unnest(plan.postings) t (id)
     cross join lateral (select * from tekil.ledger_entry x where x.transaction_id = t.id offset 0) e
      left join lateral (select * from tekil.settlement_posting x where x.transaction_id = t.id offset 0) s on true
      left join lateral (
          select u.*
            from tekil.fee_batch b, unnest(b.line_ids, b.payment_ids, b.amounts) u (line_id, payment_id, amount_minor)
           where b.transaction_id = t.id offset 0) f on true
     where f.line_id is null or f.line_id = any (lines);
end
$$;

-- Voids a file and rolls back. Returns the ledger entries, and the numbers of resolved cases and of outcomes that got a case.
-- Debt postings are left out, as in every preview, because they depend on balances.
-- The lock timeout is below deadlock_timeout, so that a preview yields to payments and imports.
create or replace function tekil.dry_run_void(file tekil.settlement_file, out entries jsonb, out cases bigint, out outcomes bigint)
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set lock_timeout = '800ms'
    set jit = off
as $$
declare
    request constant uuid := gen_random_uuid();
    plan tekil.void_plan;
    open_cases bigint[];
    dated timestamptz[];
begin
    set constraints tekil.voided_posting_request_id_fkey, tekil.case_booking_request_id_fkey deferred;
    plan := tekil.lock_for_void(file);
    open_cases := array(
        select c.case_id from tekil.reconciliation_case c
         where c.state = 'open' and c.kind <> 'debt'
           and (c.provider_id = file.provider_id or c.kind = 'suspense' or c.case_id = any (plan.cases) or c.subject = any (plan.reopened)));
    outcomes := tekil.apply_void(file, plan, request, 'request ' || request, request);
    set constraints tekil.follow_suspense immediate; -- it resolves cases at commit
    cases := (select count(*) from tekil.reconciliation_case c where c.case_id = any (open_cases) and c.state <> 'open');
    dated := tekil.backdated_times();
    select jsonb_agg(x) into entries
      from (select case when a.kind <> 'system' then a.account_id end as account_id, a.purpose, sum(e.amount_minor) as minor, a.currency
              from tekil.ledger_entry e join tekil.ledger_transaction t using (transaction_id) join tekil.account a using (account_id)
             where (e.posted_at >= transaction_timestamp() or e.posted_at = any (dated)) and t.posted_by like '%' || request and t.kind <> 'debt'
             group by a.account_id) x;
    raise sqlstate 'TKDRY';
exception when sqlstate 'TKDRY' then
    return;
when lock_not_available then
    if clock_timestamp() > statement_timestamp() + interval '3 seconds' then
        raise lock_not_available using message = 'an import or another void is using these payouts; try again in a moment';
    end if;
    select * into entries, cases, outcomes from tekil.dry_run_void(file);
end
$$;

-- The result of tekil.dry_run_void, derived from the plan, for a large file or a read-only session. It leaves out the effects of
-- other files' lines that replace this file's. `gone` are the chargeback lines that no other file lists.
create or replace function tekil.forecast_void(plan tekil.void_plan, gone bigint[], out entries jsonb, out cases bigint, out outcomes bigint)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    with entry as (
        select case when a.kind <> 'system' then a.account_id end as account_id, a.purpose, -e.amount_minor as minor, e.currency
          from (select v.account_id, v.amount_minor, v.currency from tekil.entries_to_void(plan) v
                union all
                select x.account_id, x.amount_minor, x.currency
                  from tekil.voided_bookings(plan) b join tekil.ledger_entry x using (transaction_id)) e
          join tekil.account a using (account_id)
        union all
        select s.account_id, s.purpose, s.sign * v.amount_minor, (v.w).currency
          from tekil.voided_returns(plan) v, lateral (values ((v.w).account_id, null, -1), (null, 'clearing', 1)) s (account_id, purpose, sign)
        union all
        -- A dispute's fee that was posted with its line is among those, and in the dispute's entries too.
        select null, s.purpose, s.sign * c.fee_minor, l.fee_currency
          from tekil.clearing_line c join tekil.settlement_line l using (line_id), (values ('fees', -1), ('clearing', 1)) s (purpose, sign)
         where c.line_id = any (gone) and c.fee_minor <> 0
        union all
        select e.account_id, case when e.account_id is null then e.facts ->> 'purpose' end, e.amount_minor, e.currency
          from tekil.payment p, unnest(tekil.dispute_entries(p, null, gone)) e
         where p.operation_id in (select l.payment_id from tekil.settlement_line l where l.line_id = any (gone)))
    select jsonb_agg(s) into entries from (select e.account_id, e.purpose, sum(e.minor) as minor, e.currency from entry e group by 1, 2, 4) s;
    cases := (select count(*) from tekil.reconciliation_case c where c.case_id = any (plan.cases) and c.state = 'open');
    outcomes := (select count(*) from tekil.voided_outcomes(plan));
end
$$;

-- Whether a file's void is quick enough to be previewed by a dry run, within the console's statement timeout. A line that another
-- file inherits unchanged counts as a fifth.
create or replace function tekil.is_small_void(file tekil.settlement_file, plan tekil.void_plan) returns boolean
    language sql immutable
    set search_path = pg_catalog
as $$
    select cardinality((plan).lines) + ((file).inserted_count - cardinality((plan).lines)) / 5 <= 1000
$$;

-- For each line of a file that another effective file lists too, the file that inherits it: the first with the same content,
-- or else the first with its own version.
create or replace function tekil.line_heirs(voided bigint) returns setof tekil.settlement_repeat
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select distinct on (r.line_id) r.*
      from tekil.settlement_line l
      join tekil.settlement_repeat r using (line_id)
      join tekil.settlement_file f on f.file_id = r.file_id and f.state = 'imported' and f.consequences <> 'held'
     where l.file_id = voided order by r.line_id, r.replacement is not null, r.file_id
$$;

-- The bookings that a void reverses: what operators posted between suspense and clearing for cases that only this file reported.
-- A booked refund stays, with a case, because the merchant has seen it. A payment's chargeback follows its disputes. A booking that a
-- later case has reversed already is left alone.
create or replace function tekil.voided_bookings(plan tekil.void_plan) returns setof tekil.case_booking
    language sql stable rows 3
    set search_path = pg_catalog
    set jit = off
as $$
    with own as (select b as booking, sum(b.amount_minor) over (partition by b.provider_id, b.movement, b.currency) as total_minor
                   from tekil.case_booking b
                  where b.case_id = any ((plan).cases) and b.refund_id is null and (b.kind = 'adjustment' or b.operation_id is null))
    select (o.booking).* from own o
     where abs(o.total_minor) <= sign(o.total_minor) * (
               select sum(x.amount_minor) from tekil.case_booking x
                where (x.provider_id, x.movement, x.currency) = ((o.booking).provider_id, (o.booking).movement, (o.booking).currency))
       and o.total_minor <> 0
     order by (o.booking).movement, (o.booking).sequence
$$;

-- The final states that rest on a file, with the kind of case that each gets when it is voided. The states do not change.
create or replace function tekil.voided_outcomes(plan tekil.void_plan) returns table (kind text, operation_id uuid, refund_id uuid)
    language sql stable rows 10
    set search_path = pg_catalog
    set jit = off
as $$
    select case c.outcome when 'charged' then 'missing_charge' else 'missing_refund' end, l.payment_id, l.refund_id
      from tekil.settlement_consequence c join tekil.settlement_line l using (line_id)
     where c.file_id = (plan).file_id and c.outcome in ('charged', 'refunded') and l.payment_id is not null
       and (c.line_id in (select unnest((plan).lines))) is true
    union
    -- A line that was matched by hand, or that explained a missing charge.
    select 'missing_charge', m.payment_id, null from unnest((plan).lines) i (line_id) join tekil.settlement_match m using (line_id)
     where m.leg_id = m.payment_id and (m.rule = 'by_hand' or exists (
               select from tekil.reconciliation_case c where c.operation_id = m.payment_id and c.kind = 'missing_charge'))
       and not exists (select from tekil.reconciliation_case c where c.operation_id = m.payment_id and c.written_off_minor <> 0)
    union
    select 'voided_failure', c.payment_id, c.refund_id from tekil.settlement_consequence c
     where c.file_id = (plan).file_id and c.outcome = 'not_charged'
    union
    select case b.kind when 'reversal' then 'missing_refund' else 'voided_failure' end, b.operation_id, b.refund_id
      from tekil.case_booking b where b.case_id = any ((plan).cases) and b.kind in ('reversal', 'refund_failure')
$$;
