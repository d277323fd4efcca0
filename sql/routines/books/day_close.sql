-- Closing a day locks the ledger up to its end, and stores its sums. See docs/day-close.md.

-- Closes the days of an approved request. It takes several executions: the ledger is locked in steps, and large days are summed in
-- slices, so that no execution nears the engine's limit of 5 s. The days themselves are stored together, in the last one.
create or replace function tekil.run_day_close(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    last_day constant date := held.object_id::date;
    later constant tekil.action_run := row (null, null, null);
    step text;
    carried tekil.closed_day_item[];
    closing record;
begin
    perform from tekil.ledger_calendar c where c.only_row for no key update;
    -- Another close or a change of zone may have had the lock. The next execution then finds the request stale.
    if held.object_version <> (select count(*) from tekil.closed_day)
       or held.effect #>> '{close,timeZone}' <> (select c.time_zone from tekil.ledger_calendar c where c.only_row) then
        return later;
    end if;
    step := tekil.lock_ledger_until((select max(d.ends_at) from tekil.days_to_close(last_day) d));
    if step = 'waiting' then
        return row (null, 'postings_open', null)::tekil.action_run;
    end if;
    -- An executed request would keep the code of its last wait.
    if step <> 'ready' or not tekil.sum_days(held.request_id, last_day, 25000, '1 second') or held.code is not null then
        return later;
    end if;
    carried := array(select i from tekil.day_checklist(last_day) i);
    if exists (select from unnest(carried) i where i.note is null) then
        return row ('stale', 'items_open', '{}')::tekil.action_run;
    end if;
    for closing in select * from tekil.days_to_close(last_day) d order by d.day loop
        perform tekil.store_closed_day(held.request_id, closing.day, closing.time_zone, closing.starts_at, closing.ends_at);
        insert into tekil.closed_day_item
        select closing.day, i.item, i.kind, i.object_id, i.provider_id, i.detail,
               case when i.item like 'case/%' then tekil.case_amount(i.object_id::bigint, closing.ends_at)
                    when i.kind <> 'clearing' then i.amount_minor else coalesce((
                   select -b.closing_minor from tekil.day_balance b join tekil.account_class k on k.purpose = 'clearing'
                    where (b.day, b.account_code, b.currency) = (closing.day, k.code || '-' || i.provider_id, i.currency)), 0) end,
               i.currency, i.since, i.note, i.operator_id, i.carried_at
          from unnest(carried) i
         where i.since < closing.ends_at and (i.since >= closing.starts_at or i.kind not in ('missing_file', 'quarantined_file'));
    end loop;
    delete from tekil.case_amount_change h where h.changed_at < (select d.ends_at from tekil.closed_day d where d.day = last_day);
    delete from tekil.day_carry c where c.day <= last_day;
    delete from tekil.day_close_progress;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- What closing a day would do. The effect has the carried items as they were when they were carried, and no live amounts, so that
-- neither later traffic nor the resolution of an item makes a request stale. The notes are in `details`, which support cannot read.
create or replace function tekil.preview_day_close(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    last_day constant date := tekil.parse_day(object_id);
    look tekil.action_look;
    open_items bigint;
begin
    look.code := tekil.day_problem(last_day);
    if look.code is not null then
        return look;
    end if;
    select count(*) into open_items from tekil.day_checklist(last_day) i where i.note is null;
    if open_items > 0 then
        look.code := 'items_open';
        look.facts := jsonb_build_object('count', open_items);
        return look;
    end if;
    look.object_id := object_id;
    look.object_version := (select count(*) from tekil.closed_day);
    look.warnings := '[]';
    with days as materialized (select * from tekil.days_to_close(last_day)),
    newest as (select distinct on (c.item) c.* from tekil.day_carry c join days d using (day) order by c.item, c.carried_at desc),
    carried as (
        select c.kind, c.currency, u.exponent, c.note, o.login, count(*) as items, sum(c.amount_minor) as amount_minor
          from newest c join tekil.operator o using (operator_id) left join tekil.currency u on u.code = c.currency
         group by c.kind, c.currency, u.exponent, c.note, o.login)
    select jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null,
               'close', jsonb_build_object('firstDay', min(d.day), 'lastDay', last_day, 'timeZone', min(d.time_zone),
                   'fromUs', (extract(epoch from min(d.starts_at)) * 1000000)::bigint,
                   'toUs', (extract(epoch from max(d.ends_at)) * 1000000)::bigint,
                   'isFirst', look.object_version = 0, 'carriedCount', (select count(*) from newest)),
               'details', jsonb_build_object('carried', (
                   select coalesce(jsonb_agg(jsonb_strip_nulls(jsonb_build_object('kind', c.kind, 'count', c.items, 'amountMinor', c.amount_minor,
                              'currency', c.currency, 'exponent', c.exponent, 'note', c.note, 'by', c.login))
                              order by c.note collate "C", c.login, c.kind, c.currency), '[]') from carried c)))
      into look.effect from days d;
    return look;
end
$$;

-- The days that closing `last_day` closes: every open day up to it, or that day alone if none has been closed yet. A day starts
-- where the previous one ended, so a change of time zone makes one day longer or shorter, and leaves no gap.
create or replace function tekil.days_to_close(last_day date)
    returns table (day date, time_zone text, starts_at timestamptz, ends_at timestamptz)
    language sql stable rows 3
    set search_path = pg_catalog
as $$
    select d.day, c.time_zone,
           case when d.day = l.day + 1 then l.ends_at else greatest(l.ends_at, tekil.day_start(d.day, c.time_zone)) end,
           greatest(l.ends_at, tekil.day_start(d.day + 1, c.time_zone))
      from tekil.ledger_calendar c
      left join (select x.day, x.ends_at from tekil.closed_day x order by x.day desc limit 1) l on true
     cross join lateral (select last_day - n as day from generate_series(0, coalesce(last_day - l.day - 1, 0)) n) d
     where c.only_row and d.day is not null
$$;

-- Why a day cannot be worked on: no_such_object, day_closed, day_not_ended, or null.
create or replace function tekil.day_problem(day date) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case when day_problem.day is null then 'no_such_object'
                when day_problem.day <= (select max(d.day) from tekil.closed_day d) then 'day_closed'
                when tekil.day_start(day_problem.day + 1, c.time_zone) > clock_timestamp() then 'day_not_ended' end
      from tekil.ledger_calendar c where c.only_row
$$;

-- Takes the next step towards a ledger that cannot change before `until`. Each call needs its own transaction. It returns ready,
-- again, or waiting (for a writer). First postings are moved past that instant, then earlier rows are refused. After each of the two
-- it waits for the transactions that were writing to the ledger, which may not have seen the change. They are found in pg_locks,
-- which needs no privilege, and nobody waits for this function.
create or replace function tekil.lock_ledger_until(until timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    calendar tekil.ledger_calendar;
begin
    select * into calendar from tekil.ledger_calendar c where c.only_row for no key update;
    if calendar.posts_from < until then
        update tekil.ledger_calendar c set posts_from = until, awaited = null where c.only_row;
        return 'again';
    end if;
    if calendar.awaited is distinct from '{}' then
        update tekil.ledger_calendar c
           set awaited = array(
                   select distinct l.virtualtransaction from pg_locks l
                    where l.database = (select d.oid from pg_database d where d.datname = current_database())
                      and l.relation in ('tekil.ledger_transaction'::regclass, 'tekil.ledger_entry'::regclass)
                      and l.mode = 'RowExclusiveLock' and l.pid is distinct from pg_backend_pid()
                      and (calendar.awaited is null or l.virtualtransaction = any (calendar.awaited) or l.pid is null)) -- no pid: prepared
         where c.only_row returning * into calendar;
    end if;
    if calendar.awaited <> '{}' then
        return 'waiting';
    end if;
    if calendar.locked_until < until then
        update tekil.ledger_calendar c set locked_until = c.posts_from, awaited = null where c.only_row;
        return 'again';
    end if;
    return 'ready';
end
$$;

-- Sums the days of a close into tekil.day_close_sum, and then stores the accounts' totals. It works in slices of about
-- `most` entries, and stops after `budget`. Returns whether it has finished; the next call continues.
create or replace function tekil.sum_days(request uuid, last_day date, most int, budget interval) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    deadline constant timestamptz := clock_timestamp() + budget;
    day_ends timestamptz[];
    account bigint;
begin
    insert into tekil.day_close_progress (request_id, summed_until)
    values (request, coalesce((select max(d.ends_at) from tekil.closed_day d), '-infinity')) on conflict do nothing;
    if not tekil.sum_slices(request, last_day, most, deadline) then
        return false;
    end if;
    -- Days that were closed without totals get them now.
    day_ends := array(
        select distinct x.at
          from (select c.starts_at, c.ends_at from tekil.closed_day c
                union all
                select d.starts_at, d.ends_at from tekil.days_to_close(last_day) d) p,
               lateral (values (p.starts_at), (p.ends_at)) x (at)
         order by 1);
    select coalesce(p.totalled_account, 0) into account from tekil.day_close_progress p where p.request_id = request;
    loop
        account := tekil.total_accounts(account, day_ends, most, deadline);
        exit when account is null;
        update tekil.day_close_progress p set totalled_account = account where p.request_id = request;
        if clock_timestamp() >= deadline then
            return false;
        end if;
    end loop;
    return true;
end
$$;

-- Adds slices of entries to the sums of a close, at least one, until `deadline`. Returns whether none is left. The
-- first close also sums all earlier history.
create or replace function tekil.sum_slices(request uuid, last_day date, most int, deadline timestamptz) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    reached timestamptz := (select p.summed_until from tekil.day_close_progress p where p.request_id = request);
    period record;
    until timestamptz;
    horizon timestamptz; -- the index would otherwise list the pages of the whole period for each slice
begin
    for period in
        select d.day, d.ends_at from tekil.days_to_close(last_day) d
        union all
        select '-infinity', min(d.starts_at) from tekil.days_to_close(last_day) d
        order by 1
    loop
        while reached < period.ends_at loop
            if until is not null and clock_timestamp() >= deadline then
                return false;
            end if;
            until := tekil.slice_end(reached, least(period.ends_at, horizon), most);
            with slice as materialized (select * from tekil.sum_entries(period.day, reached, until)),
            added as (
                insert into tekil.day_close_sum as s (
                       day, kind, account_code, currency, is_credit, entries, amount_minor, checksum, request_id)
                select e.day, e.kind, e.account_code, e.currency, e.is_credit, e.entries, e.amount_minor, e.checksum,
                       request
                  from slice e
                on conflict (request_id, day, kind, account_code, currency, is_credit) do update
                   set entries = s.entries + excluded.entries, amount_minor = s.amount_minor + excluded.amount_minor,
                       checksum = s.checksum + excluded.checksum)
            update tekil.day_close_progress p
               set summed_until = until, entries = p.entries + (select coalesce(sum(e.entries), 0) from slice e)
             where p.request_id = request;
            horizon := until + 4 * (until - greatest(reached, 'epoch')) + interval '1 minute';
            reached := until;
        end loop;
    end loop;
    return true;
end
$$;

-- The entries of a period, summed as in tekil.day_posting. The checksum adds up 64 bits of each entry's SHA-256, so the
-- sums of slices add up to the sum of the whole in any order. Each account is looked up once, after its entries.
create or replace function tekil.sum_entries(of_day date, since timestamptz, until timestamptz)
    returns setof tekil.day_posting
    language plpgsql stable rows 50
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_sort = off
    set work_mem = '16MB'
    set jit = off
as $$
declare
    result tekil.day_posting; -- a column that a later release adds stays null
begin
    for result in
        with of_account as (
            select e.account_id, t.kind, e.currency, e.amount_minor > 0 as is_credit, count(*) as entries,
                   sum(e.amount_minor) as amount_minor,
                   sum(('x' || encode(substr(sha256(
                           uuid_send(e.transaction_id) || int2send(e.line) || int8send(e.account_id)
                           || int8send(e.amount_minor) || timestamptz_send(e.posted_at)
                           || coalesce(uuid_send(t.operation_id), '')), 1, 8), 'hex'))::bit(64)::bigint) as checksum
              from tekil.ledger_entry e
             cross join lateral (select x.operation_id, case x.kind when 'void' then tekil.voided_kind(x.transaction_id)
                                                                    else x.kind end as kind
                                   from tekil.ledger_transaction x
                                  where x.transaction_id = e.transaction_id offset 0) t
             where e.posted_at >= since and e.posted_at < until group by 1, 2, 3, 4),
        of_class as (
            select s.kind, a.kind as account_kind, a.purpose, a.provider_id, s.currency, s.is_credit,
                   sum(s.entries) as entries, sum(s.amount_minor) as amount_minor, sum(s.checksum) as checksum
              from of_account s
             cross join lateral (select x.kind, x.purpose, x.provider_id from tekil.account x
                                  where x.account_id = s.account_id offset 0) a
             group by 1, 2, 3, 4, 5, 6)
        select of_day, s.kind, concat_ws('-', coalesce(c.code, '9999'), s.provider_id), s.currency, s.is_credit,
               sum(s.entries), abs(sum(s.amount_minor)), sum(s.checksum)
          from of_class s left join tekil.account_class c on (c.kind, c.purpose) = (s.account_kind, s.purpose)
         group by 2, 3, 4, 5
    loop
        return next result;
    end loop;
end
$$;

-- The end of the next slice of a period, which has at most `most` entries unless they share one instant. Entries are
-- stored nearly in the order of their times, so the first ones that a scan meets almost always give a valid end.
create or replace function tekil.slice_end(since timestamptz, until timestamptz, most int) returns timestamptz
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    met timestamptz[];
begin
    loop
        -- With a limit that it can read, the planner would expect to meet the entries early in a scan of the table.
        with slice as materialized (
            select e.posted_at from tekil.ledger_entry e where e.posted_at >= since and e.posted_at < until)
        select array(select s.posted_at from slice s limit most + 1) into met;
        exit when cardinality(met) <= most;
        select percentile_disc(0.7) within group (order by m) into until from unnest(met) m;
        if until = since then
            return since + interval '1 microsecond';
        end if;
    end loop;
    return until;
end
$$;

-- Stores one day from the sums of its close. The digest also goes to the audit log, which is sealed.
create or replace function tekil.store_closed_day(request uuid, of_day date, zone text, starts_at timestamptz, ends_at timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    day_digest text;
begin
    insert into tekil.day_posting
    select s.day, s.kind, s.account_code, s.currency, s.is_credit, s.entries, s.amount_minor, s.checksum
      from tekil.day_close_sum s where s.request_id = request and s.day = of_day;
    insert into tekil.day_balance
    select of_day, x.account_code, x.currency, concat_ws(' ', coalesce(c.name, 'Other'), v.name), sum(x.opening), sum(x.debit), sum(x.credit),
           sum(x.opening + x.credit - x.debit)
      from (select b.account_code, b.currency, b.closing_minor, 0, 0 from tekil.day_balance b where b.day = of_day - 1
            union all
            select s.account_code, s.currency, case when s.is_credit then s.amount_minor else -s.amount_minor end, 0, 0
              from tekil.day_close_sum s where s.request_id = request and s.day = '-infinity'
            union all
            select p.account_code, p.currency, 0, case when p.is_credit then 0 else p.amount_minor end,
                   case when p.is_credit then p.amount_minor else 0 end
              from tekil.day_posting p where p.day = of_day) x (account_code, currency, opening, debit, credit)
      left join tekil.account_class c on c.code = split_part(x.account_code, '-', 1)
      left join tekil.provider v on v.provider_id::text = split_part(x.account_code, '-', 2)
     group by x.account_code, x.currency, c.name, v.name having sum(x.opening) <> 0 or sum(x.debit + x.credit) <> 0;
    day_digest := tekil.day_digest(of_day, zone, starts_at, ends_at);
    insert into tekil.closed_day values (of_day, zone, starts_at, ends_at, request, clock_timestamp(), day_digest);
    perform tekil.write_audit('engine', null, 'engine', 'day.close', to_char(of_day, 'YYYY-MM-DD'), null,
        jsonb_build_object('requestId', request, 'timeZone', zone, 'digest', day_digest));
end
$$;

-- SHA-256 of a day's period and stored figures, and of the previous day's digest.
create or replace function tekil.day_digest(of_day date, zone text, starts_at timestamptz, ends_at timestamptz) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select encode(sha256(convert_to(jsonb_build_array('tekil-day-1', of_day, zone,
               (extract(epoch from starts_at) * 1000000)::bigint, (extract(epoch from ends_at) * 1000000)::bigint,
               (select d.digest from tekil.closed_day d where d.day = of_day - 1),
               (select jsonb_agg(jsonb_build_array(b.account_code, b.currency, b.account_name, b.opening_minor, b.debit_minor, b.credit_minor)
                                 order by b.account_code collate "C", b.currency collate "C") from tekil.day_balance b where b.day = of_day),
               (select jsonb_agg(jsonb_build_array(p.kind, p.account_code, p.currency, p.is_credit, p.entries, p.amount_minor, p.checksum)
                                 order by p.kind collate "C", p.account_code collate "C", p.currency collate "C", p.is_credit)
                  from tekil.day_posting p where p.day = of_day))::text, 'UTF8')), 'hex')
$$;

-- Closed days follow each other without a gap, are locked, and their stored figures, the accounts' totals and the
-- period report's sums still equal their entries.
create or replace function tekil.verify_closed_days(start timestamptz) returns table (subject text, problem text)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    with days as materialized (
        select d.*, lag(d.day) over w as previous_day, lag(d.ends_at) over w as previous_end from tekil.closed_day d window w as (order by d.day)),
    summed as materialized (select e.* from days d cross join lateral tekil.sum_entries(d.day, d.starts_at, d.ends_at) e
                             where d.starts_at >= start),
    stored as (select p.* from tekil.day_posting p
                where p.day not in (select d.day from days d where d.starts_at < start)),
    differing as ((table summed except table stored) union (table stored except table summed)),
    -- Stored figures less what they should be.
    balances (day, account_code, currency, opening, debit, credit) as (
        select b.day, b.account_code, b.currency, b.opening_minor, b.debit_minor, b.credit_minor from tekil.day_balance b
        union all
        select d.day, b.account_code, b.currency, -b.closing_minor, 0, 0 from days d join tekil.day_balance b on b.day = d.previous_day
        union all
        select d.day, e.account_code, e.currency, case when e.is_credit then -e.amount_minor else e.amount_minor end, 0, 0
          from (select * from days x where x.previous_day is null and start = '-infinity' offset 0) d
         cross join lateral tekil.sum_entries(d.day, '-infinity', d.starts_at) e
        union all
        select d.day, b.account_code, b.currency, -b.opening_minor, 0, 0
          from days d join tekil.day_balance b using (day)
         where d.previous_day is null and start > '-infinity'
        union all
        select p.day, p.account_code, p.currency, 0, case when p.is_credit then 0 else -p.amount_minor end,
               case when p.is_credit then -p.amount_minor else 0 end from tekil.day_posting p),
    problems (day, problem) as (
        select d.day, 'does not start where the previous day ends' from days d where d.previous_day <> d.day - 1 or d.previous_end <> d.starts_at
        union all
        select d.day, 'is not locked' from days d join tekil.ledger_calendar c on c.locked_until < d.ends_at
        union all
        select d.day, 'has figures that differ from its digest' from days d
         where d.digest <> tekil.day_digest(d.day, d.time_zone, d.starts_at, d.ends_at)
        union all
        select distinct x.day, concat('has entries on ', x.account_code, ' in ', x.currency, ' that differ from those at its close') from differing x
        union all
        select b.day, concat('has a balance on ', b.account_code, ' in ', b.currency, ' that differs from its entries') from balances b
         group by b.day, b.account_code, b.currency having (sum(b.opening), sum(b.debit), sum(b.credit)) <> (0, 0, 0))
    select 'day ' || to_char(p.day, 'YYYY-MM-DD'), p.problem from problems p
    union all
    select 'account ' || t.account_id, 'has a total at ' || tekil.utc_text(t.until) || ' that differs from its entries'
      from tekil.account a,
           lateral (select * from tekil.account_total x
                     where x.account_id = a.account_id and x.until > start offset 0) t,
           tekil.total_before(t.account_id, t.until - interval '1 microsecond') b,
           tekil.sum_account(t.account_id, b.until, t.until) s
     where (t.entries, t.debit_minor, t.credit_minor)
           <> (b.entries + s.entries, b.debit_minor + s.debit_minor, b.credit_minor + s.credit_minor)
    union all
    select * from tekil.verify_day_figures(start);
end
$$;
grant execute on function tekil.verify_closed_days(timestamptz) to tekil_engine;

create or replace function tekil.verify_closed_days() returns table (subject text, problem text)
    language sql stable
as $$ select * from tekil.verify_closed_days('-infinity') $$;
grant execute on function tekil.verify_closed_days() to tekil_engine;
