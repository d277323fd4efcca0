-- Matches expected payouts to deposits, and opens a case for one that does not arrive.

-- Matches the due payouts to bank entries in one transaction, by the rules in their order, and counts the outcomes.
-- Doubtful fits are proposed. For many payouts, tekil.match_payouts takes the same steps in batches.
create or replace function tekil.settle_payouts(instance uuid, most int) returns setof tekil.settlement_count
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    left_over uuid[] := tekil.lock_payout_candidates(most);
    fits tekil.payout_fit[];
    sure tekil.payout_fit[];
    doubtful tekil.payout_fit[] := '{}';
    outcomes text[] := '{}';
begin
    for step in 0 .. tekil.last_payout_step() loop
        while cardinality(left_over) > 0 loop
            fits := tekil.fit_payouts(step, left_over);
            sure := array(select f from unnest(fits) f where f.is_sure);
            exit when cardinality(sure) = 0;
            outcomes := outcomes || tekil.book_arrivals(sure, 'engine ' || instance, instance);
            left_over := array(select p.payout_id from tekil.payout p
                                where p.payout_id = any (left_over) and p.next_at is not null);
        end loop;
        doubtful := doubtful || fits;
    end loop;
    if cardinality(left_over) > 0 then
        perform tekil.propose_payout_fits(doubtful);
        outcomes := outcomes || tekil.review_unmatched_payouts(left_over, instance);
    end if;
    return query select 'consequence', o.outcome, count(*) from unnest(outcomes) o (outcome) group by o.outcome;
end
$$;
grant execute on function tekil.settle_payouts(uuid, int) to tekil_engine;

-- Locks the `most` oldest due payouts (null: all) and their rivals, the open payouts within a week of them.
-- Another engine waits, and finds what is left.
create or replace function tekil.lock_payout_candidates(most int) returns uuid[]
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    moment constant timestamptz := clock_timestamp();
begin
    return array(
        with due as materialized (
            select distinct d.currency, d.pays_on
              from (select p.currency, p.pays_on from tekil.payout p join tekil.settlement_file f using (file_id)
                     where p.next_at <= moment and f.consequences <> 'held'
                     order by p.pays_on, p.merchant_no, p.payout_id limit most) d)
        select p.payout_id from tekil.payout p join tekil.settlement_file f using (file_id)
         where p.next_at is not null and f.consequences <> 'held'
           and exists (select from due d
                        where d.currency = p.currency and d.pays_on between p.pays_on - 7 and p.pays_on + 7)
         order by p.payout_id for no key update of p);
end
$$;

-- The fits of one step's rule among these payouts, without those that an operator has refused.
-- Step 0 precedes the match by name, which would take a gross deposit for an overpayment.
create or replace function tekil.fit_payouts(step int, payout_ids uuid[]) returns tekil.payout_fit[]
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    fits constant tekil.payout_fit[] := case step
        when 0 then array(
            select f from tekil.fit_by_net(array(select p.payout_id from tekil.payout p
                                                  where p.payout_id = any (payout_ids) and p.names <> '{}')) f
             where exists (select from tekil.deposit d where d.line_id = any (f.deposits) and d.amount_minor < 0))
        when 1 then array(select f from tekil.fit_by_name(payout_ids) f)
        when 2 then array(select f from tekil.fit_by_day(payout_ids) f)
        when 3 then array(select f from tekil.fit_by_sum(payout_ids) f
                          union all select f from tekil.fit_short_deposits(payout_ids) f)
        when 4 then array(select f from tekil.fit_debits(payout_ids) f)
        when 5 then array(select f from tekil.fit_by_net(payout_ids) f) end;
begin
    return array(
        select f from unnest(fits) f
         where not exists (select from tekil.settlement_proposal r
                            where r.line_id = any (f.deposits) and r.payouts && f.payouts and r.outcome = 'refused'));
end
$$;

-- The last step of tekil.fit_payouts.
create or replace function tekil.last_payout_step() returns int
    language sql immutable
    return 5;

-- Proposes the doubtful fits whose payouts and bank entry are still unmatched, at most five for each entry.
create or replace function tekil.propose_payout_fits(doubtful tekil.payout_fit[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    moment constant timestamptz := clock_timestamp();
begin
    insert into tekil.settlement_proposal (rule, line_id, payouts, at)
    select f.rule, f.deposits[1], f.payouts, moment
      from (select x.*, row_number() over (partition by x.deposits order by cardinality(x.payouts), x.payouts) as place
              from unnest(doubtful) x
             where tekil.is_open_entry(x.deposits[1])
               and not exists (select from unnest(x.payouts) i (id)
                                where (select p.next_at from tekil.payout p where p.payout_id = i.id) is null)) f
     where f.place <= 5 order by f.deposits, f.place
    on conflict do nothing;
end
$$;

-- Whether a deposit or a debit can still be matched.
create or replace function tekil.is_open_entry(line bigint) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.open_deposit d where d.line_id = line)
           or exists (select from tekil.open_debit d where d.line_id = line);
end
$$;

-- Postpones payouts that no rule matched, and returns the kinds of the cases that it opens. Money that is missing after
-- three business days is a case: at once if a part has arrived, and otherwise if statements cover those days.
-- The caller has locked the payouts.
create or replace function tekil.review_unmatched_payouts(payout_ids uuid[], instance uuid) returns text[]
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    moment constant timestamptz := clock_timestamp();
    begun constant uuid[] := array(select s.payout_id from tekil.payout_standing s
                                    where s.payout_id = any (payout_ids) and s.outcome <> 'payout_not_arrived');
    outcomes text[];
begin
    perform tekil.follow_payouts(begun);
    outcomes := tekil.open_payout_cases(tekil.missing_payouts(payout_ids) || array(
        select s.payout_id from tekil.payout_standing s join tekil.payout p on p.payout_id = s.payout_id
         where s.payout_id = any (begun) and s.missing_minor <> 0
           and not exists (select from tekil.reconciliation_case c
                            where c.kind = s.outcome and c.subject = s.payout_id and c.state = 'open')
           and (s.missing_minor < 0 or console.due_day(console.banking_day(p.pays_on), 3) < current_date)), instance);
    -- A statement's import makes them due at once.
    update tekil.payout p
       set next_at = moment + greatest(interval '10 minutes', (current_date - p.pays_on) * interval '15 minutes')
     where p.payout_id = any (payout_ids) and p.payout_id <> all (begun);
    return outcomes;
end
$$;

-- Makes the payouts due at once that a new or released bank statement may contain: those from 90 days before its entries
-- to three days after them, as in tekil.fit_by_name. A payout whose day is still to come becomes due on that day.
create or replace function tekil.look_for_payouts(file_id bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.payout p set next_at = clock_timestamp()
      from (select o.payout_id
              from (select min(d.came_on) as first_on, max(d.came_on) as last_on
                      from tekil.deposit d where d.file_id = look_for_payouts.file_id) t
              join tekil.payout o
                on o.pays_on between t.first_on - 90 and greatest(t.last_on, least(t.last_on + 3, current_date))
             where o.next_at is not null -- even if already due: see README.md
                -- The statement may have the commission that explains the excess.
                or o.payout_id in (select c.subject from tekil.reconciliation_case c where c.kind = 'payout_over' and c.state = 'open')
             order by o.payout_id for no key update of o) o
     where p.payout_id = o.payout_id
$$;
grant execute on function tekil.look_for_payouts(bigint) to tekil_engine;

-- Writes that payouts, or the rest of them, have arrived with deposits. The money goes to the payouts in their order, what is left over to
-- the last; where that is not what was paid out, it is a case. What is whole now is explained. The caller has locked the payouts.
-- Returns what each came to: payout_arrived, payout_short or payout_over.
create or replace function tekil.book_arrivals(fits tekil.payout_fit[], made_by text, instance uuid) returns text[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    ids constant uuid[] := array(select p.id from unnest(fits) f cross join lateral unnest(f.payouts) p (id));
begin
    with made as materialized (select f.payouts, f.deposits, f.rule, gen_random_uuid() as arrival_id from unnest(fits) f),
    used as (
        insert into tekil.deposit_arrival (line_id, arrival_id)
        select d.line_id, m.arrival_id from made m cross join lateral unnest(m.deposits) d (line_id)),
    shared as (
        select m.arrival_id, m.rule, p.payout_id, p.awaited_minor as amount_minor,
               (select sum(d.amount_minor) from tekil.deposit d where d.line_id = any (m.deposits))
                   - sum(p.awaited_minor) over in_turn + p.awaited_minor as left_over,
               lead(p.payout_id) over in_turn is null as is_last
          from made m join tekil.payout_standing p on p.payout_id = any (m.payouts)
        window in_turn as (partition by m.arrival_id order by p.awaited_minor > 0, p.payout_id))
    insert into tekil.payout_arrival (payout_id, part, arrival_id, arrived_minor, rule, made_by, at)
    select s.payout_id, (select coalesce(max(a.part), 0) + 1 from tekil.payout_arrival a where a.payout_id = s.payout_id), s.arrival_id,
           case when s.amount_minor < 0 then s.amount_minor -- a debit fits exactly
                else greatest(0, case when s.is_last then s.left_over else least(s.left_over, s.amount_minor) end) end, s.rule,
           book_arrivals.made_by, moment
      from shared s;
    -- A reversal that named no deposit has turned out to be a payout's.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.kind = 'unexpected_refund' and c.state = 'open' and c.line_id in (select unnest(f.deposits) from unnest(fits) f);
    perform tekil.follow_payouts(ids);
    return tekil.open_payout_cases(ids, instance);
end
$$;

-- Brings payouts of which something has come, or was taken back, to where they stand: what is still missing is looked for in new
-- statements, what has not come at all at once, and cases that do not hold any more are over. The caller has locked the payouts.
create or replace function tekil.follow_payouts(payout_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
begin
    update tekil.payout p
       set next_at = case when s.outcome = 'payout_not_arrived' then moment
                          when s.awaited_minor > 0 or s.awaits_debit then 'infinity'::timestamptz end
      from tekil.payout_standing s where s.payout_id = p.payout_id and p.payout_id = any (payout_ids);
    insert into tekil.clearing_payout as c (payout_id) select distinct x from unnest(payout_ids) x order by x
    on conflict (payout_id) do update set is_due = true;
    update tekil.reconciliation_case c
       set state = case when c.kind = s.outcome then 'open' else 'resolved' end,
           resolved_at = case when c.kind = s.outcome then null else moment end,
           at_risk_minor = case when c.kind = s.outcome then abs(s.missing_minor) else c.at_risk_minor end
      from tekil.payout_standing s
     where s.payout_id = any (payout_ids) and c.subject = s.payout_id and c.state = 'open'
       and c.kind in ('payout_short', 'payout_over', 'payout_not_arrived');
end
$$;

-- Takes an arrival back and keeps it as a reversal, which it returns. Its payouts are looked for at once. The caller has locked them.
create or replace function tekil.reverse_arrival(arrival_id uuid, reversed_by text, reason text) returns tekil.arrival_reversal
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    wrong tekil.arrival_reversal;
begin
    insert into tekil.arrival_reversal (arrival_id, payouts, deposits, arrived_minor, rule, made_by, made_at, reversed_at, reversed_by, reason)
    select a.arrival_id, array_agg(a.payout_id order by a.payout_id),
           array(select d.line_id from tekil.deposit_arrival d where d.arrival_id = a.arrival_id order by d.line_id),
           sum(a.arrived_minor), min(a.rule), min(a.made_by), min(a.at), moment, reverse_arrival.reversed_by, reverse_arrival.reason
      from tekil.payout_arrival a where a.arrival_id = reverse_arrival.arrival_id group by a.arrival_id
    returning * into wrong;
    delete from tekil.payout_arrival a where a.arrival_id = wrong.arrival_id;
    delete from tekil.deposit_arrival a where a.arrival_id = wrong.arrival_id;
    perform tekil.follow_payouts(wrong.payouts);
    update tekil.payout p set next_at = moment where p.payout_id = any (wrong.payouts);
    return wrong;
end
$$;

-- Trigger that lets a payout match be deleted only with its reversal.
create or replace function tekil.check_arrival_reversed() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if exists (select from gone g where not exists (select from tekil.arrival_reversal r where r.arrival_id = g.arrival_id)) then
        raise exception 'an arrival is reversed, and never just deleted' using errcode = 'P0001';
    end if;
    return null;
end
$$;

-- Opens the cases of payouts that did not arrive as they were paid out. Returns what each came to: payout_arrived, or the
-- kind of its case. What was settled once and is wrong again is another truth.
create or replace function tekil.open_payout_cases(payout_ids uuid[], instance uuid) returns text[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcomes text[];
    lines bigint[];
    truths text[];
    told jsonb[];
begin
    select array_agg(s.outcome order by i.place), array_agg(p.line_id order by i.place),
           array_agg(concat_ws(' ', coalesce(s.arrival_id::text, 'due'), nullif(r.times, 0)) order by i.place),
           array_agg(jsonb_strip_nulls(jsonb_build_object('fileId', p.file_id, 'file', f.name, 'payoutReference', p.names[1],
               'merchantNo', p.merchant_no, 'cardScheme', p.card_scheme, 'paysOn', p.pays_on, 'amountMinor', p.amount_minor,
               'hasFailed', nullif(s.has_failed, false), 'arrivedMinor', s.arrived_minor,
               'writtenOffMinor', nullif(p.written_off_minor, 0), 'currency', p.currency))
               order by i.place)
      into outcomes, lines, truths, told
      from unnest(payout_ids) with ordinality i (payout_id, place)
      join tekil.payout p on p.payout_id = i.payout_id
      join tekil.payout_standing s on s.payout_id = p.payout_id
      join tekil.settlement_file f on f.file_id = p.file_id
     cross join lateral (select count(distinct x.case_id) as times
                           from tekil.reconciliation_case_fact x join tekil.reconciliation_case c on c.case_id = x.case_id
                          where x.kind = s.outcome and x.subject = p.payout_id and c.state = 'resolved') r;
    -- Of what has arrived as it should there is no such kind of case.
    perform tekil.open_subject_cases(outcomes, array_fill(null::uuid, array[cardinality(payout_ids)]), payout_ids, lines, truths, told,
                instance);
    return outcomes;
end
$$;

-- Which of these payouts have not arrived, by what statements say: those of every account to which this provider's payouts of that currency
-- have come (the latest twenty: accounts change), or of the only account there is, tell of its day, and go on without a gap beyond the
-- third business day.
create or replace function tekil.missing_payouts(payout_ids uuid[]) returns uuid[]
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    late constant uuid[] := array(
        select p.payout_id
          from tekil.awaited_payout p
          join tekil.payout_standing s on s.payout_id = p.payout_id and s.missing_minor <> 0
         where p.payout_id = any (payout_ids) and not p.is_rest and p.pays_on < current_date - 3
           and not exists (select from tekil.reconciliation_case c
                            where c.kind = 'payout_not_arrived' and c.subject = p.payout_id and c.state = 'open'));
begin
    if cardinality(late) = 0 then
        return late;
    end if;
    return array(
        with days as materialized (
            select d.pays_on, console.due_day(console.banking_day(d.pays_on), 3) as until
              from (select distinct p.pays_on from tekil.payout p where p.payout_id = any (late)) d),
        cover as materialized (select * from tekil.statement_cover((select min(d.pays_on) from days d))),
        paid as materialized (
            select p.provider_id, p.currency, min(p.pays_on) as since from tekil.payout p where p.payout_id = any (late) group by 1, 2),
        known as materialized (
            select y.provider_id, y.currency, a.account
              from paid y, tekil.payout_accounts(y.provider_id, y.currency, y.since) a (account)),
        accounts as (
            select k.provider_id, k.currency, k.account from known k
            union all
            select y.provider_id, y.currency, min(s.account)
              from paid y join tekil.statement_span s on s.currency = y.currency
             where not exists (select from known k where k.provider_id = y.provider_id and k.currency = y.currency)
             group by y.provider_id, y.currency having min(s.account) = max(s.account))
        select p.payout_id
          from tekil.payout p
          join days d on d.pays_on = p.pays_on
          join accounts a on a.provider_id = p.provider_id and a.currency = p.currency
          left join cover c on c.account = a.account and c.currency = a.currency and c.first_on <= p.pays_on and c.last_on > d.until
         where p.payout_id = any (late)
         group by p.payout_id having bool_and(c.account is not null)
         order by p.payout_id);
end
$$;

-- The bank accounts that received a provider's latest twenty payouts, from half a year before `since` on.
create or replace function tekil.payout_accounts(provider bigint, of_currency text, since date) returns setof text
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    select distinct d.account
      from (select o.payout_id from tekil.payout o
             where o.provider_id = provider and o.currency = of_currency and o.pays_on > since - 180
               and exists (select from tekil.payout_arrival x where x.payout_id = o.payout_id)
             order by o.pays_on desc, o.payout_id desc limit 20) o
      join tekil.payout_arrival a on a.payout_id = o.payout_id
      join tekil.deposit_arrival e on e.arrival_id = a.arrival_id
      join tekil.deposit d on d.line_id = e.line_id
$$;

-- The days of each bank account that statements tell of without a gap, from a day on. Two statements have none between them where the
-- later one begins by the next business day, tells some of the earlier one's entries again, or opens with the balance that the earlier
-- one closed with.
create or replace function tekil.statement_cover(since date)
    returns table (account text, currency text, first_on date, last_on date)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    with ordered as (
        select s.*, max(s.last_on) over before as until, lag(s.closing_minor) over in_turn as closed_with
          from tekil.statement_span s
          join tekil.settlement_file f on f.file_id = s.file_id and f.state = 'imported' and f.consequences <> 'held'
         where s.last_on >= since - 100 -- the last one before that day may be of a quiet time
        window in_turn as (partition by s.account, s.currency order by s.first_on, s.last_on, s.file_id, s.member_no),
               before as (partition by s.account, s.currency order by s.first_on, s.last_on, s.file_id, s.member_no
                          rows between unbounded preceding and 1 preceding)),
    parted as (
        select o.*, sum(case when o.is_joined or o.opening_minor = o.closed_with or o.first_on <= console.due_day(o.until, 1)
                             then 0 else 1 end)
                        over (partition by o.account, o.currency order by o.first_on, o.last_on, o.file_id, o.member_no) as part
          from ordered o)
    select p.account, p.currency, min(p.first_on), max(p.last_on) from parted p group by p.account, p.currency, p.part
$$;

-- How each payout stands: the parts that have come of it, the last one's arrival; what may still come, whatever was written off; and
-- what is missing by the books. The outcome is a kind of case, or payout_arrived. Nothing is owed on a payout that has failed.
-- awaits_debit: the bank account should pay, for a negative payout or for one that failed after it arrived.
create or replace view tekil.payout_standing as
    select p.payout_id, a.parts, a.arrived_minor, a.arrival_id, m.awaited_minor, m.awaited_minor - p.written_off_minor as missing_minor,
           case when a.parts = 0 and m.awaited_minor <> 0 then 'payout_not_arrived'
                else case sign(m.awaited_minor - p.written_off_minor) when 1 then 'payout_short' when 0 then 'payout_arrived'
                                                                      else 'payout_over' end end as outcome,
           f.has_failed, m.awaited_minor < 0 and (p.amount_minor < 0 or f.has_failed) as awaits_debit
      from tekil.payout p
     cross join lateral (select count(*)::int as parts, sum(x.arrived_minor)::bigint as arrived_minor,
                                (array_agg(x.arrival_id order by x.part desc))[1] as arrival_id
                           from tekil.payout_arrival x where x.payout_id = p.payout_id) a
     cross join lateral (select count(*) > 0 as has_failed from tekil.payout_failure x where x.payout_id = p.payout_id) f
     cross join lateral (select case when f.has_failed then 0 else p.amount_minor end - coalesce(a.arrived_minor, 0) as awaited_minor) m;
grant select on tekil.payout_standing to tekil_engine;

-- Payouts of which something may still come to a bank account, with that amount.
create or replace view tekil.open_payout as
    select * from tekil.awaited_payout p where p.amount_minor > 0;
grant select on tekil.open_payout to tekil_engine;

-- Payouts for which a bank entry is awaited, with its amount: a deposit, or below zero a debit. is_rest: a part has come.
create or replace view tekil.awaited_payout as
    select p.payout_id, p.provider_id, p.file_id, p.line_id,
           p.names || array(select distinct t.trace from tekil.applied_trace t
                             where t.provider_id = p.provider_id and t.reference = any (p.names)) as names,
           p.merchant_no, p.card_scheme, s.awaited_minor as amount_minor,
           p.currency, p.pays_on, s.parts > 0 as is_rest
      from tekil.payout p join tekil.payout_standing s on s.payout_id = p.payout_id
     where p.next_at is not null and (s.awaited_minor > 0 or s.awaits_debit);
grant select on tekil.awaited_payout to tekil_engine;

-- The payouts of which nothing has arrived, each with its last day, and the time from which an open case stands for it.
create or replace view tekil.missing_payout as
select o.payout_id, o.provider_id, coalesce(o.names[1], o.merchant_no) as reference, o.amount_minor, o.currency, o.pays_on,
       console.due_day(console.banking_day(o.pays_on), 3) as due_on,
       (select min(c.opened_at) from tekil.reconciliation_case c
         where c.kind = 'payout_not_arrived' and c.subject = o.payout_id and c.state = 'open') as case_opened_at
  from tekil.awaited_payout o
 where not o.is_rest
   and (select x.written_off_minor = 0 from tekil.payout x where x.payout_id = o.payout_id)
   and (select f.consequences <> 'held' from tekil.settlement_file f where f.file_id = o.file_id);
