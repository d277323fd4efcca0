-- The action void_settlement changes the ledger and the matches as if a file had never been imported.

-- Executes an approved void_settlement, if its effect under the locks is still the approved one.
create or replace function tekil.run_void(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = held.object_id::bigint);
    plan tekil.void_plan;
begin
    perform from tekil.settlement_turn t where t.provider_id = file.provider_id and t.staged_file_id is null for update skip locked;
    if not found and exists (select from tekil.settlement_turn t where t.provider_id = file.provider_id)
       or file.kind = 'statement' and exists (select from tekil.staged_statements()) then
        return row (null, null, '{}')::tekil.action_run; -- an import is running
    end if;
    plan := tekil.lock_for_void(file);
    if (tekil.preview_void(held.object_id)).effect <> held.effect then
        return row ('stale', 'stale', '{}')::tekil.action_run;
    end if;
    perform tekil.apply_void(file, plan, held.request_id, posted_by, held.lease_holder);
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- Changes the ledger and the matches as if the file had never been imported. The caller has the locks of tekil.lock_for_void.
-- Final states stay, each with a case; returns their number.
create or replace function tekil.apply_void(file tekil.settlement_file, plan tekil.void_plan, request uuid, posted_by text, instance uuid)
    returns int
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    is_small constant boolean := tekil.is_small_void(file, plan);
    outcomes jsonb;
    disputed uuid[];
    affected bigint[];
    listing bigint[];
    payouts uuid[];
    added bigint[];
begin
    disputed := array(select distinct l.payment_id from tekil.settlement_line l
                       where l.file_id = file.file_id and exists (select from tekil.dispute d where d.operation_id = l.payment_id));
    outcomes := (select jsonb_agg(o) from tekil.voided_outcomes(plan) o);
    -- The files that inherit lines or describe the same payouts. They are noted again once this one is gone.
    listing := array(
        with name as (select i.reference from tekil.payout_line i where i.file_id = file.file_id
                      union select p.names[1] from tekil.payout p where p.file_id = file.file_id or p.line_id = any (plan.lines))
        select f.file_id from tekil.settlement_file f
         where f.provider_id = file.provider_id and f.file_id <> file.file_id and f.state = 'imported' and f.consequences <> 'held'
           and (f.file_id = any (plan.summed_files) or f.file_id in (select h.file_id from tekil.line_heirs(file.file_id) h)
                or f.file_id in (select i.file_id from name n join tekil.payout_line i on i.provider_id = file.provider_id and i.reference = n.reference)
                or f.file_id in (select l.file_id from name n join tekil.settlement_line l on n.reference in (l.provider_ref, l.other_refs ->> 'payout')
                                  where l.provider_id = file.provider_id and l.kind = 'payout'))
         order by f.file_id);
    perform tekil.void_withdrawal_lines(plan, posted_by, instance);
    perform tekil.queue_foreign_shares(file.provider_id, min(p.pays_on))
       from tekil.payout p join tekil.clearing_payout c using (payout_id) where p.payout_id = any (plan.dropped) and c.foreign_minor <> 0;
    payouts := tekil.drop_voided_payouts(plan, posted_by);
    added := tekil.drop_voided_lines(plan, posted_by);
    update tekil.payout p
       set file_id = coalesce((select l.file_id from tekil.settlement_line l where l.line_id = p.line_id),
                              (select min(i.file_id) from tekil.payout_line i where i.provider_id = p.provider_id and i.reference = p.names[1]
                                  and i.file_id = any (listing)), p.file_id)
     where p.file_id = file.file_id;
    update tekil.settlement_file f set state = 'voided', inserted_count = 0, covers_from = null, covers_to = null, version = f.version + 1
     where f.file_id = file.file_id;

    with voided as (
        update tekil.reconciliation_case_fact f set is_voided = true, truth = f.truth || ', voided with file ' || file.file_id
         where concat_ws(' ', f.kind, f.subject, f.truth) in (select unnest(plan.facts)) returning f.case_id)
    select array_agg(distinct v.case_id) into affected from voided v;
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = coalesce(c.resolved_at, clock_timestamp()), is_refund_due = false
     where c.case_id = any (plan.cases);
    perform tekil.rematch_after_void(plan, file.provider_id, added);
    delete from tekil.statement_span s where s.file_id = any (listing);
    perform tekil.note_payouts(f) from unnest(listing) f;
    perform tekil.follow_payouts(payouts);
    perform tekil.queue_merchant_payouts(file.provider_id, f) from unnest(listing) f;
    update tekil.payout p set next_at = clock_timestamp() where p.payout_id = any (payouts);
    if is_small and cardinality(plan.arrivals) > 0 then
        perform tekil.settle_payouts(instance, null);
    end if;
    -- Late, because payments wait for the clearing account from here on.
    perform tekil.reverse_voided_postings(plan, request, posted_by);
    if is_small then
        -- The integrity check recognizes clearing postings by the word "engine".
        perform tekil.clear_after_void(added || plan.siblings, payouts, listing, 'engine for ' || posted_by);
    end if;
    disputed := disputed || array(select l.payment_id from tekil.settlement_line l where l.line_id = any (added) and l.kind like 'chargeback%');
    perform tekil.follow_disputes(disputed, instance, posted_by);
    perform tekil.review_cases(affected);
    select jsonb_agg(o) into outcomes from jsonb_to_recordset(outcomes) o (kind text, operation_id uuid, refund_id uuid)
     where o.kind = 'voided_failure' or not exists (select from tekil.settlement_match m where m.leg_id = coalesce(o.refund_id, o.operation_id));
    perform tekil.open_subject_cases(array_agg(o.kind), array_agg(o.operation_id), array_agg(o.operation_id), null,
                array_agg(concat_ws(' ', 'file', file.file_id, 'voided', o.refund_id)),
                array_agg(jsonb_strip_nulls(jsonb_build_object('fileId', file.file_id, 'file', file.name, 'voided', true, 'refundId', r.refund_id,
                    'amountMinor', -r.amount_minor, 'currency', r.currency))), instance)
       from jsonb_to_recordset(outcomes) o (kind text, operation_id uuid, refund_id uuid) left join tekil.refund r using (refund_id)
     having count(*) > 0;
    return coalesce(jsonb_array_length(outcomes), 0);
end
$$;

-- Locks the rows that a void changes, in the order of an engine's batches, and returns its plan.
create or replace function tekil.lock_for_void(file tekil.settlement_file) returns tekil.void_plan
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    plan tekil.void_plan;
begin
    perform from tekil.settlement_consequence c where c.file_id = file.file_id and c.state <> 'done' order by c.consequence_id for update;
    plan := tekil.plan_void(file);
    perform from tekil.payout p where p.provider_id = file.provider_id or p.next_at is not null or p.payout_id = any (plan.reopened)
      order by p.payout_id for no key update;
    plan := tekil.plan_void(file); -- a payout may have been matched before it was locked
    perform from tekil.clearing_payout c where c.payout_id = any (plan.reopened) order by c.payout_id for update;
    perform from tekil.payment p
      where p.operation_id in (select l.payment_id from tekil.settlement_line l join tekil.dispute d on d.operation_id = l.payment_id
                                where l.file_id = file.file_id)
      order by p.operation_id for no key update;
    perform from tekil.withdrawal w
      where w.withdrawal_id in (select l.withdrawal_id from tekil.settlement_line l where l.file_id = file.file_id
                                union all select x.withdrawal_id from tekil.failed_withdrawal x where x.file_id = file.file_id)
      order by w.withdrawal_id for no key update;
    return plan;
end
$$;

-- Reverses the postings and bookings of a void's plan.
create or replace function tekil.reverse_voided_postings(plan tekil.void_plan, request uuid, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    booking tekil.case_booking;
    id uuid;
begin
    perform tekil.reverse_postings(plan, request, posted_by);
    for booking in select * from tekil.voided_bookings(plan) loop
        id := gen_random_uuid();
        perform tekil.post_or_owe(id, booking.kind, min(e.account_id) filter (where e.amount_minor > 0),
                    min(e.account_id) filter (where e.amount_minor < 0), abs(booking.amount_minor), posted_by, booking.operation_id,
                    coalesce(booking.refund_id, booking.operation_id,
                             (select c.subject from tekil.reconciliation_case c where c.case_id = booking.case_id)),
                    tekil.business_day(min(e.posted_at)))
           from tekil.ledger_entry e where e.transaction_id = booking.transaction_id;
        booking.sequence := (select max(b.sequence) + 1 from tekil.case_booking b
                              where b.provider_id = booking.provider_id and b.movement = booking.movement);
        booking.request_id := request;
        booking.transaction_id := id;
        booking.amount_minor := -booking.amount_minor;
        insert into tekil.case_booking select booking.*;
    end loop;
    perform tekil.correct_case(c.id, posted_by) from unnest(plan.cases) c (id) where exists (select from tekil.case_booking b where b.case_id = c.id);
end
$$;

-- Deletes a voided file's lines, so that they can be imported again. Another file that lists one inherits it, with its matches
-- and postings, or gets its own version stored. Returns those new lines.
create or replace function tekil.drop_voided_lines(plan tekil.void_plan, voided_by text) returns bigint[]
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    heirs constant tekil.settlement_repeat[] := array(select h from tekil.line_heirs(plan.file_id) h);
    heir tekil.settlement_repeat;
    others tekil.settlement_repeat[];
    line tekil.settlement_line;
    added bigint[] := '{}';
begin
    -- A held file cannot inherit, and would lack these lines.
    perform tekil.withdraw_settlement(array(select distinct r.file_id from tekil.settlement_repeat r where r.line_id = any (plan.lines)),
                                      'a file with the same lines was voided');
    others := array(select r from unnest(heirs) h join tekil.settlement_repeat r using (line_id)
                     where h.replacement is not null and r.file_id <> h.file_id);
    perform tekil.reverse_matches(plan.lines, voided_by, 'file ' || plan.file_id || ' was voided');
    perform tekil.uncount_sales(plan.lines);
    delete from tekil.clearing_line c where c.line_id = any (plan.lines);
    delete from tekil.settlement_consequence c
     where c.line_id = any (plan.lines) or c.file_id = plan.file_id and (c.line_id is null or c.is_corrected);
    delete from tekil.settlement_repeat r where r.file_id = plan.file_id or (r.line_id, r.file_id) in (select h.line_id, h.file_id from unnest(heirs) h);
    delete from tekil.settlement_line l where l.line_id = any (plan.lines);

    update tekil.settlement_line l set file_id = h.file_id, record_no = h.record_no, physical_line = h.physical_line
      from unnest(heirs) h where l.line_id = h.line_id;
    update tekil.settlement_consequence x set file_id = h.file_id from unnest(heirs) h where x.line_id = h.line_id and x.file_id = plan.file_id;
    update tekil.clearing_line x set file_id = h.file_id from unnest(heirs) h where x.line_id = h.line_id;
    update tekil.deposit x set file_id = h.file_id from unnest(heirs) h where x.line_id = h.line_id;
    update tekil.payout_failure x set file_id = h.file_id from unnest(heirs) h where x.line_id = h.line_id;
    delete from tekil.clearing_file f where f.file_id = plan.file_id;
    with gone as (delete from tekil.clearing_group g where g.file_id = plan.file_id returning g.payout_id)
    update tekil.clearing_payout c set is_due = true where c.payout_id in (select g.payout_id from gone g);

    foreach heir in array array(select h from unnest(heirs) h where h.replacement is not null) loop
        line := jsonb_populate_record(null::tekil.settlement_line, heir.replacement);
        line.line_id := nextval(pg_get_serial_sequence('tekil.settlement_line_all', 'line_id'));
        insert into tekil.settlement_line overriding system value select line.*;
        insert into tekil.settlement_repeat
        select line.line_id, r.file_id, r.record_no, r.physical_line, case when r.replacement ->> 'line_hash' <> line.line_hash::text then r.replacement end
          from unnest(others) r where r.line_id = heir.line_id;
        update tekil.payout_line i set line_id = line.line_id where i.provider_id = line.provider_id and i.line_id = heir.line_id;
        added := added || line.line_id;
    end loop;
    delete from tekil.payout_line i where i.line_id = any (plan.lines);
    update tekil.settlement_file f
       set inserted_count = f.inserted_count + h.lines, known_count = f.known_count - h.lines, cleared_line = 0, version = f.version + 1
      from (select x.file_id, count(*) as lines from unnest(heirs) x group by x.file_id) h where f.file_id = h.file_id;
    return added;
end
$$;

-- Takes a voided file's share out of payouts and deposits. The caller holds the payouts, and reverses their postings.
-- Returns the payouts that stay and need to be matched again.
create or replace function tekil.drop_voided_payouts(plan tekil.void_plan, voided_by text) returns uuid[]
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    files constant bigint[] := plan.summed_files || plan.file_id;
    changed constant uuid[] := plan.reopened || array(
        select c.payout_id from tekil.payout_change c where c.file_id = any (files)
        union select x.payout_id from tekil.payout_failure x where x.file_id = plan.file_id and x.payout_id is not null
        union select p.payout_id from tekil.payout p where p.file_id = plan.file_id or p.line_id = any (plan.lines));
begin
    update tekil.payout p set written_off_minor = 0 where p.payout_id = any (plan.reopened);
    perform tekil.reverse_arrival(a, voided_by, 'file ' || plan.file_id || ' was voided') from unnest(plan.arrivals) a;
    update tekil.clearing_payout c set posted_minor = 0 where c.payout_id = any (plan.reopened);
    update tekil.clearing_line c set payout_id = null where c.payout_id = any (plan.dropped);
    update tekil.clearing_group g set payout_id = null where g.payout_id = any (plan.dropped);
    -- Only this file gave these lines of other files their payout.
    with unnamed as (
        update tekil.clearing_line c set reference = null
          from tekil.payout_line i join tekil.settlement_line l using (line_id)
         where i.file_id = plan.file_id and l.file_id <> plan.file_id and l.other_refs -> 'payout' is null and c.line_id = i.line_id
           and c.reference = any (array(select p.names[1] from tekil.payout p where p.payout_id = any (plan.dropped)))
        returning c.file_id)
    update tekil.clearing_payout c set is_due = true
     where c.payout_id in (select g.payout_id from tekil.clearing_group g where g.file_id in (select n.file_id from unnamed n));
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.subject = any (plan.dropped) and c.state = 'open';
    delete from tekil.settlement_proposal p where p.payouts && plan.dropped or p.line_id = any (plan.lines);
    perform tekil.change_payout(c.payout_id, c.file_id, -c.amount_minor, -c.remainder) from tekil.payout_change c where c.file_id = any (files);
    delete from tekil.payout_change c where c.file_id = any (files);
    delete from tekil.payout_failure x where x.file_id = plan.file_id and (x.line_id is null or x.line_id = any (plan.lines));
    delete from tekil.payout p where p.payout_id = any (plan.dropped);
    update tekil.payout p set line_id = null where p.line_id = any (plan.lines);
    delete from tekil.payout_line i where i.file_id = plan.file_id;

    -- Another statement's copy of a deposit counts in its place.
    update tekil.deposit d set taken_back_by = null where d.taken_back_by = any (plan.lines);
    delete from tekil.deposit_word w where w.line_id = any (plan.lines);
    with gone as (delete from tekil.deposit d where d.line_id = any (plan.lines) returning d.*)
    update tekil.deposit d set is_counted = true, taken_back_by = c.taken_back_by
      from (select g.taken_back_by, (select min(o.line_id) from tekil.deposit o
                                      where o.name = g.name and o.place = g.place and o.file_id <> plan.file_id) as line_id
              from gone g where g.is_counted) c
     where d.line_id = c.line_id;
    delete from tekil.statement_span s where s.file_id = plan.file_id;
    return array(select p.payout_id from tekil.payout p where p.payout_id = any (changed));
end
$$;

-- Matches and judges the lines that take the place of a voided file's: `added` are new, and the plan's siblings start again.
create or replace function tekil.rematch_after_void(plan tekil.void_plan, provider bigint, added bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    moment constant timestamptz := clock_timestamp();
    loose constant bigint[] := array(select l.line_id from tekil.settlement_line l where l.line_id = any (plan.siblings || added)
                                        and not exists (select from tekil.settlement_match m where m.line_id = l.line_id) order by 1);
begin
    if cardinality(added) > 0 then
        perform tekil.name_by_reference(provider, added);
        perform tekil.note_deposits(array_agg(l.line_id), '{}', array_agg(l.record_no), array_agg(null::text), array_agg(null::jsonb))
           from tekil.settlement_line l where l.line_id = any (added) and l.kind = 'entry' group by l.file_id;
    end if;
    perform tekil.match_lines(loose, true);
    perform tekil.match_lines(array(select x from unnest(loose) x where not exists (select from tekil.settlement_match m where m.line_id = x)), false);
    perform tekil.match_rest(loose);
    perform tekil.note_open_lines(added);
    perform tekil.name_withdrawals(added);
    update tekil.settlement_consequence c set state = 'pending', outcome = null, ended_at = null, next_at = moment
      from tekil.settlement_line l
     where l.line_id = any (loose) and c.file_id = l.file_id and c.line_id = l.line_id and c.state = 'done' and not c.is_corrected;
    -- What was a second charge beside the voided line is the payment's own.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.state = 'open' and c.kind = 'duplicate_charge' and c.line_id = any (loose)
       and exists (select from tekil.settlement_match m where m.line_id = c.line_id)
       and (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id and not f.is_voided) = 1;
    -- A sibling may have left its fee and its amount to the voided line.
    delete from tekil.clearing_line c where c.line_id = any (plan.siblings) and c.fee_minor = 0 and c.adjusted_minor = 0 and c.added_minor = 0;
    update tekil.clearing_line c set claimed_minor = null where c.line_id = any (plan.siblings);
    update tekil.settlement_file f set cleared_line = 0
     where f.file_id in (select l.file_id from tekil.settlement_line l where l.line_id = any (plan.siblings));
end
$$;

-- Posts the lines and payouts that replace a voided file's, so that they are part of the previewed effect. Otherwise
-- tekil.clear_settlements would post them afterwards. `file_ids` are the files whose payouts were noted again.
create or replace function tekil.clear_after_void(line_ids bigint[], payout_ids uuid[], file_ids bigint[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    batch record;
    due tekil.clearing_payout;
begin
    -- With an inherited token payment, a file's own fees and adjustments may be posted for the first time.
    line_ids := line_ids || array(
        select l.line_id from tekil.settlement_line l
         where l.file_id = any (file_ids) and l.kind in ('fee', 'tax', 'payout', 'adjustment', 'reserve', 'conversion')
           and not exists (select from tekil.clearing_line c where c.line_id = l.line_id));
    for batch in
        select f as file, f.provider_id, g.ids
          from (select l.file_id, array_agg(l.line_id order by l.line_id) as ids
                  from tekil.settlement_line l where l.line_id = any (line_ids) group by l.file_id) g
          join tekil.settlement_file f using (file_id)
         where f.kind <> 'statement' and f.consequences <> 'held' order by f.file_id
    loop
        perform tekil.post_settlement(batch.provider_id, tekil.line_legs(batch.file, batch.ids, false), posted_by);
    end loop;
    for due in
        select c.* from tekil.clearing_payout c join tekil.payout p using (payout_id)
         where c.is_due and (p.payout_id = any (payout_ids) or p.file_id = any (file_ids) or c.merchant_id is not null)
         order by p.pays_on, p.payout_id for no key update of c
    loop
        perform tekil.clear_payout(due, posted_by);
    end loop;
end
$$;

-- An executed void leaves nothing of its file, and its transactions reverse exactly the postings that it lists. A row names a problem.
create or replace function tekil.verify_voids(start timestamptz) returns table (subject text, problem text)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    with executed as (select r.request_id, r.object_id from tekil.action_request r where r.kind = 'void_settlement' and r.state = 'executed')
    select 'file ' || f.file_id, case f.state when 'voided' then 'is voided without an executed request' else 'should be voided' end
      from tekil.settlement_file f where (f.state = 'voided') <> (f.file_id::text in (select x.object_id from executed x))
    union all
    select 'file ' || f.file_id, 'is voided, but still has payouts' from tekil.settlement_file f
     where f.state = 'voided' and exists (select from tekil.payout p where p.file_id = f.file_id)
    union all
    select 'account ' || min(e.account_id), 'keeps ' || sum(e.amount_minor) || ' of voided postings'
      from (select n.account_id, coalesce(case n.line when 1 then -1 else 1 end * x.share_minor, n.amount_minor) as amount_minor
              from (select v.transaction_id, null::bigint as share_minor from tekil.voided_posting v
                    union all select v.transaction_id, v.amount_minor from tekil.voided_fee v
                    union all select t.transaction_id, null from tekil.ledger_transaction t where t.kind = 'void') x
              join tekil.ledger_entry n using (transaction_id)) e
      join tekil.account a using (account_id)
     where start = '-infinity' or exists (select from tekil.transactions_since(start) t where t.kind = 'void')
     group by a.currency, case when a.status = 'open' and a.purpose <> 'suspense' then a.account_id end -- suspense replaces closed accounts
    having sum(e.amount_minor) <> 0;
end
$$;
grant execute on function tekil.verify_voids(timestamptz) to tekil_engine;

create or replace function tekil.verify_voids() returns table (subject text, problem text)
    language sql stable
as $$ select * from tekil.verify_voids('-infinity') $$;
grant execute on function tekil.verify_voids() to tekil_engine;
