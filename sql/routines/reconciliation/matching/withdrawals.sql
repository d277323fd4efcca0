-- Settlement lines and bank entries that pay or return a withdrawal.

-- Matches a file's lines to withdrawals. The first bank entry with a withdrawal's amount that names its id or the provider's
-- reference matches it, and so does the credit of a returned one; a further one stays open.
-- A withdrawal that the provider reports as a payout gets its bank entry as that payout.
create or replace function tekil.match_withdrawals(file tekil.settlement_file) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if file.kind <> 'statement' then
        -- Only a provider with a clearing account has its lines cleared.
        perform tekil.system_account('clearing', c.currency, file.provider_id)
           from (select distinct l.currency from tekil.settlement_line l
                  where l.provider_id = file.provider_id and l.withdrawal_id is null and l.kind in ('withdrawal', 'withdrawal_return')
                    and l.amount_minor <> 0) c
          where not exists (select from tekil.account a where a.kind = 'system' and a.provider_id = file.provider_id);
        perform tekil.name_withdrawals((
            select array_agg(l.line_id) from tekil.settlement_line l
             where l.file_id = file.file_id
               and (l.kind in ('withdrawal', 'withdrawal_return', 'payout') or l.provider_type = 'payout_reversal')));
    elsif exists (select from tekil.withdrawal) then
        update tekil.deposit d set withdrawal_id = m.withdrawal_id
          from (select (array_agg(e.line_id order by e.amount_minor, e.line_id))[1] as line_id, w.withdrawal_id
                  from tekil.deposit e
                  join tekil.withdrawal w on (w.amount_minor, w.currency) = (abs(e.amount_minor), e.currency)
                 where e.file_id = file.file_id
                   -- A Failed one counts once operators have booked it as paid.
                   and (w.status in ('Completed', 'Unknown') or w.status = 'Failed' and tekil.withdrawn_minor(w.withdrawal_id) > 0)
                   -- Another statement's copy of its entry matches too.
                   and not exists (select from tekil.deposit o where o.withdrawal_id = w.withdrawal_id and o.name <> e.name
                                      and (w.returned_at is null and e.amount_minor > 0 or o.amount_minor = e.amount_minor))
                   and w.created_at >= (select min(x.came_on) - 90 from tekil.deposit x where x.file_id = file.file_id)
                   and w.provider_id in (select v.provider_id from tekil.provider v where v.kind = 'generic')
                   and case when exists (select from tekil.settlement_line l where l.withdrawal_id = w.withdrawal_id and l.kind = 'payout')
                            then false
                            else tekil.names_in_deposit(e.line_id, array[w.withdrawal_id::text, w.provider_reference]) end
                 group by w.withdrawal_id, w.returned_at is not null and e.amount_minor > 0) m
         where d.line_id = m.line_id;
    end if;
end
$$;
grant execute on function tekil.match_withdrawals to tekil_engine;

-- Ties those of these lines that are about a withdrawal to it: by its id, by the provider's reference or, without an id, by the
-- merchant's or the bank's reference and the amount. Each gets a consequence, and so does a withdrawal line that names none.
-- A line that was already cleared as something else is cleared again.
create or replace function tekil.name_withdrawals(line_ids bigint[]) returns void
    language sql security definer strict -- null for no ids saves planning it
    set search_path = pg_catalog
as $$
    with found as materialized (
        select l.line_id, l.file_id, l.kind, coalesce(
                   (select w.withdrawal_id from tekil.withdrawal w
                     where w.withdrawal_id = tekil.uuid_of(l.operation_ref) and w.provider_id = l.provider_id),
                   (select (array_agg(w.withdrawal_id))[1] from tekil.withdrawal w
                     where w.provider_reference = l.provider_ref and w.provider_id = l.provider_id having count(*) = 1),
                   (select (array_agg(w.withdrawal_id))[1] from tekil.withdrawal w
                     where l.kind in ('withdrawal', 'withdrawal_return') and l.operation_ref is null and w.reference = l.merchant_ref
                       and w.provider_id = l.provider_id and (w.amount_minor, w.currency) = (abs(l.amount_minor), l.currency)
                       and w.sendable_at is not null and w.decline_code is distinct from 'insufficient_funds'
                       and (w.provider_reference <> l.provider_ref) is not true having count(*) = 1),
                   tekil.withdrawal_of_bank_reference(l.line_id)) as withdrawal_id
          from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
         where l.withdrawal_id is null and l.is_booked and l.amount_minor <> 0
           and (l.kind in ('withdrawal', 'withdrawal_return', 'payout') or l.provider_type = 'payout_reversal')),
    named as (
        update tekil.settlement_line l set withdrawal_id = n.withdrawal_id from found n
         where l.line_id = n.line_id and n.withdrawal_id is not null
        returning l.line_id),
    unclaimed as (
        update tekil.clearing_line c set claimed_minor = null from named n where c.line_id = n.line_id returning c.file_id),
    files as (update tekil.settlement_file f set cleared_line = 0 where f.file_id in (select u.file_id from unclaimed u)),
    payouts as (
        update tekil.clearing_payout c set is_due = true
          from named n join tekil.payout p using (line_id) where c.payout_id = p.payout_id),
    explained as (
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
          from named n where c.kind = 'unexpected_withdrawal' and c.state = 'open' and c.line_id = n.line_id)
    insert into tekil.settlement_consequence (file_id, line_id, state, next_at)
    select n.file_id, n.line_id, case f.consequences when 'held' then 'held' else 'pending' end, clock_timestamp()
      from found n join tekil.settlement_file f using (file_id)
     where n.withdrawal_id is not null or n.kind in ('withdrawal', 'withdrawal_return') order by n.line_id
$$;
grant execute on function tekil.name_withdrawals to tekil_engine;

-- The one withdrawal that a line without an operation id names by an RRN, or by a further reference of its gateway.
-- Banks reuse those, so the reference must be as long as an RRN, and the amount and the time must fit.
create or replace function tekil.withdrawal_of_bank_reference(line bigint) returns uuid
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    return (
        select (array_agg(w.withdrawal_id))[1]
          from tekil.settlement_line l
         cross join unnest(array[l.provider_ref, l.other_refs ->> 'rrn', l.other_refs ->> 'arn']) r (reference)
         cross join lateral (
               select x.withdrawal_id from tekil.withdrawal x
                where x.provider_reference = r.reference and x.provider_id = l.provider_id
               union all
               select k.operation_id from tekil.operations_known_as(r.reference) k
                where k.known_by = 'other_reference') n (id)
          join tekil.withdrawal w on w.withdrawal_id = n.id
         where l.line_id = line and l.kind in ('withdrawal', 'withdrawal_return') and l.operation_ref is null
           and length(r.reference) >= 10
           and (w.provider_id, w.amount_minor, w.currency) = (l.provider_id, abs(l.amount_minor), l.currency)
           and (l.event_at is null
                or w.created_at between l.event_at - interval '90 days' and l.event_at + interval '1 day')
        having count(distinct w.withdrawal_id) = 1);
end
$$;

-- What follows from a withdrawal's line: withdrawn (it completes) | returned | settled | wait, or a kind of case.
-- A row beside an unread column may be a failed attempt, so it moves no money. Neither does one whose sign contradicts its kind.
create or replace function tekil.withdrawal_verdict(l tekil.settlement_line) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select case
        when w.withdrawal_id is null then 'unexpected_withdrawal'
        when (x.amount_minor, x.currency) <> (w.amount_minor, w.currency) then 'withdrawal_mismatch'
        when l.kind = case when x.is_return then 'withdrawal' else 'withdrawal_return' end then 'withdrawal_contradicted'
        when w.status = 'Processing' and w.sendable_at is not null then 'wait'
        -- Stripe lists a payout when it is created, days before it is paid.
        when w.completed_at is null and l.kind = 'payout' and not x.is_return
             and exists (select from tekil.provider_report p where p.operation_id = w.withdrawal_id and p.code = 'pending') then 'wait'
        when w.completed_at is null then case when l.unread_column is not null then 'wait' when x.is_return then 'returned' else 'withdrawn' end
        when not x.is_return then case when r.payments > 1 then 'withdrawal_contradicted'
                                       else coalesce((tekil.judge_report(w.withdrawal_id, 'captured')).case_kind, 'settled') end
        when w.returned_at is null and l.unread_column is null and r.payments <= 1 then 'returned'
        when w.returned_at is null or r.returns > 1 then 'withdrawal_contradicted'
        else 'settled' end
      from (select) one
      left join tekil.withdrawal w on w.withdrawal_id = l.withdrawal_id
      left join tekil.withdrawal_line x on x.line_id = l.line_id
     cross join lateral tekil.reported_withdrawal(w, null, l.file_id) r);
end
$$;
grant execute on function tekil.withdrawal_verdict to tekil_engine;

-- Completes or returns a withdrawal on a line's evidence, judged again under the caller's locks. Returns the verdict.
create or replace function tekil.apply_withdrawal_line(line bigint, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    l constant tekil.settlement_line := (select x from tekil.settlement_line x where x.line_id = line);
    verdict constant text := tekil.withdrawal_verdict(l);
begin
    return case when verdict not in ('withdrawn', 'returned') then verdict
                when tekil.apply_file_outcome(l.withdrawal_id, verdict = 'returned', l.provider_ref, l.file_id, instance) then verdict
                else 'wait' end;
end
$$;
grant execute on function tekil.apply_withdrawal_line to tekil_engine;

-- The withdrawals that applied files list as failed payouts by their status alone.
create or replace view tekil.failed_withdrawal as
select x.file_id, w.withdrawal_id
  from tekil.payout_failure x
  join tekil.settlement_file f on f.file_id = x.file_id and f.consequences <> 'held'
  join tekil.withdrawal w on w.provider_reference = x.reference and w.provider_id = x.provider_id
 where x.line_id is null and (w.amount_minor, w.currency) = (x.amount_minor, x.currency);

-- Whether a payout is a withdrawal. Its money left the clearing account and the merchant's account when it completed.
create or replace function tekil.is_withdrawal(payout tekil.payout) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.settlement_line l where l.line_id = (payout).line_id and l.withdrawal_id is not null)
$$;
grant execute on function tekil.is_withdrawal to tekil_engine;

-- The payments and returns that applied files, and `with_file`, list for a withdrawal in its currency. A movement that several files list
-- counts once, and has the time of its latest import. This function is inlined.
create or replace function tekil.listed_movements(id uuid, in_currency text, with_file bigint)
    returns table (is_return boolean, reference text, amount_minor bigint, at timestamptz)
    language sql stable
begin atomic
    select m.is_return, m.provider_ref, m.amount_minor, max(m.imported_at)
      from (select l.is_return, l.amount_minor, l.provider_ref, f.imported_at,
                   row_number() over (partition by l.file_id, l.is_return, l.amount_minor, l.provider_ref) as occurrence
              from tekil.withdrawal_line l
             cross join lateral (select x.consequences, x.imported_at from tekil.settlement_file x where x.file_id = l.file_id offset 0) f
             where l.withdrawal_id = id and l.currency = in_currency and (l.file_id = with_file or f.consequences <> 'held')) m
     group by m.is_return, m.provider_ref, m.amount_minor, m.occurrence;
end;

-- A file may have listed these withdrawals before their provider reference was known here. Names those lines now.
create or replace function tekil.name_late_withdrawals(ids uuid[]) returns void
    language sql
    set search_path = pg_catalog
as $$
    select tekil.name_withdrawals(array_agg(distinct l.line_id))
      from tekil.withdrawal w
     cross join lateral (
         select p.line_id from tekil.payout p where p.names[1] = w.provider_reference and p.provider_id = w.provider_id
         union all
         select x.line_id from tekil.payout p join tekil.payout_failure x using (payout_id)
          where p.names[1] = w.provider_reference and p.provider_id = w.provider_id
         union all
         select x.line_id from tekil.settlement_line x
          where x.provider_id = w.provider_id and x.provider_ref = w.provider_reference and x.withdrawal_id is null
            and x.kind in ('withdrawal', 'withdrawal_return')
            and not exists (select from tekil.case_booking b where b.reference = x.provider_ref and b.provider_id = x.provider_id)) l
     where w.withdrawal_id = any (ids) having count(l.line_id) > 0
$$;

-- Returns the withdrawals that a file lists as failed payouts.
create or replace function tekil.return_failed_payouts(file tekil.settlement_file) returns void
    language sql
    set search_path = pg_catalog
as $$
    select tekil.apply_file_outcome(x.withdrawal_id, true, null, x.file_id, null)
      from tekil.failed_withdrawal x where x.file_id = file.file_id order by x.withdrawal_id
$$;

-- Takes back what a voided file did to withdrawals, before its lines are deleted. A return is posted back. A final state stays, with
-- a case that closes when another file confirms it.
create or replace function tekil.void_withdrawal_lines(plan tekil.void_plan, posted_by text, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    undone record;
    made tekil.withdrawal;
begin
    perform tekil.open_subject_cases('{withdrawal_contradicted}', '{null}', array[w.withdrawal_id], null, array['file ' || plan.file_id || ' voided'],
                array[jsonb_build_object('withdrawalId', w.withdrawal_id, 'withdrawalStatus', w.status, 'voided', true,
                    'file', (select f.name from tekil.settlement_file f where f.file_id = plan.file_id),
                    'proof', case w.status when 'Completed' then 'unlisted' else 'paid' end, 'providerId', w.provider_id,
                    'providerReference', w.provider_reference, 'amountMinor', w.amount_minor, 'atRiskMinor', w.amount_minor,
                    'currency', w.currency)], instance)
       from tekil.withdrawal w
      where w.withdrawal_id in (
                select l.withdrawal_id from tekil.settlement_consequence c join tekil.withdrawal_line l using (line_id)
                 where c.file_id = plan.file_id and c.line_id = any (plan.lines) and c.outcome = 'withdrawn'
                   and not exists (select from tekil.withdrawal_line o where o.withdrawal_id = l.withdrawal_id and o.line_id <> all (plan.lines))
                union all
                select (v.w).withdrawal_id from tekil.voided_returns(plan) v where (v.w).decline_code = 'returned');
    for undone in select * from tekil.voided_returns(plan) loop
        update tekil.withdrawal w set returned_at = null, return_code = null, is_returned_by_file = false, version = w.version + 1
         where w.withdrawal_id = (undone.w).withdrawal_id returning * into made;
        perform tekil.post_withdrawn(made, gen_random_uuid(), 'withdrawal', undone.amount_minor, posted_by) where undone.amount_minor > 0;
        perform tekil.note_withdrawal(made, case made.status when 'Completed' then 'Completed' end,
            jsonb_build_object('step', 'return_voided', 'by', posted_by), instance, clock_timestamp());
        perform tekil.correct_withdrawal(made.withdrawal_id, posted_by);
    end loop;
end
$$;

-- The withdrawals whose return rests on a voided file alone, with what the return has posted.
create or replace function tekil.voided_returns(plan tekil.void_plan) returns table (w tekil.withdrawal, amount_minor bigint)
    language sql stable
    set search_path = pg_catalog
as $$
    select w, coalesce((select -e.amount_minor from tekil.withdrawal_posting p
                          join tekil.ledger_transaction t using (transaction_id)
                          join tekil.ledger_entry e on e.transaction_id = p.transaction_id and e.line = 1
                         where p.withdrawal_id = w.withdrawal_id and t.kind = 'withdrawal_return'
                           and coalesce(t.recorded_at, t.posted_at) >= w.returned_at
                         order by coalesce(t.recorded_at, t.posted_at) desc limit 1), 0)
      from (select l.withdrawal_id from unnest((plan).lines) i (line_id) join tekil.withdrawal_line l using (line_id) where l.is_return
            union
            select x.withdrawal_id from tekil.failed_withdrawal x where x.file_id = (plan).file_id) listed
      join tekil.withdrawal w using (withdrawal_id)
     where w.is_returned_by_file
       and not exists (select from tekil.withdrawal_line o join tekil.settlement_file f using (file_id)
                        where o.withdrawal_id = w.withdrawal_id and o.is_return and o.amount_minor = w.amount_minor
                          and o.line_id <> all ((plan).lines) and f.consequences <> 'held')
       and not exists (select from tekil.failed_withdrawal x where x.withdrawal_id = w.withdrawal_id and x.file_id <> (plan).file_id)
     order by w.withdrawal_id
$$;

-- The settlement lines that name a withdrawal, with unsigned amounts. Stripe lists a withdrawal as a payout, and its return as a
-- payout's reversal.
create or replace view tekil.withdrawal_line as
select l.line_id, l.file_id, l.withdrawal_id, l.provider_ref, abs(l.amount_minor) as amount_minor, l.currency,
       l.amount_minor > 0 or l.provider_type is not distinct from 'payout_reversal' as is_return
  from tekil.settlement_line l where l.withdrawal_id is not null;
grant select on tekil.withdrawal_line to tekil_engine;
