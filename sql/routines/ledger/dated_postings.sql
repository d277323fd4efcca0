-- Postings that cannot be declined, on the day on which their money moved.
--
-- A posting falls on its source's day while that day is open, and otherwise on the first open day. Its transaction
-- keeps the true time in recorded_at. A debt that it causes or repays falls on the same day.
--
-- The account may have moved since that day, so the day can still end with a balance below zero, or with both a balance
-- and a debt. Two offsetting debt postings then correct it. They change no current balance.
--
-- Locks: the accounts, against every other posting, so that their later entries do not change.

-- Posts on `day`, or today if it is null. An account owes what it lacks. That debt has a case at once if it is urgent,
-- or after a payout of money that may also have been withdrawn. `payment` is the payment that caused it.
-- `movements` are the same entries by their cause; see tekil.reverse_write_offs.
create or replace function tekil.post_dated(transactions tekil.transaction_row[], effects tekil.effect_row[], day date,
    movements tekil.debt_movement[], payment uuid, is_urgent boolean) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    posted_by constant text := (transactions[1]).posted_by;
    moment timestamptz;
    short record;
    is_netted boolean;
begin
    perform tekil.lock_accounts(array(select distinct e.account_id from unnest(effects) e));
    moment := tekil.time_in_day(day);
    perform tekil.reverse_write_offs(movements, posted_by, moment);
    for short in
        select d.* from (select e.account_id, -sum(e.amount_minor)::bigint as amount_minor from unnest(effects) e
                          group by 1 having sum(e.amount_minor) < 0) d
         where d.amount_minor > (select b.available_minor from tekil.account_balance b
                                  where b.account_id = d.account_id)
         order by d.account_id
    loop
        is_netted := not is_urgent and not exists (
            select from tekil.withdrawal w
             where w.account_id = short.account_id and w.created_at > now() - interval '30 days'
               and w.status <> 'Failed' and exists (select from unnest(transactions) t where t.kind = 'payout'));
        perform tekil.note_debt_causes(
            tekil.advance(short.account_id, short.amount_minor, moment - interval '1 microsecond', posted_by, payment,
                          is_netted),
            movements);
    end loop;
    perform tekil.post_covered(transactions, effects, moment);
end
$$;

-- Posts at a moment that may be past, and brings the debts of the days since then in line. The caller has locked the
-- accounts, and each covers its debits.
create or replace function tekil.post_covered(transactions tekil.transaction_row[], effects tekil.effect_row[],
    moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    accounts constant bigint[] := array(select distinct e.account_id from unnest(effects) e);
    day date;
begin
    perform tekil.fold_account(a.account_id) from tekil.account a
      where a.account_id = any (accounts) and a.posting_mode = 'append_only';
    if moment >= transaction_timestamp() then
        perform tekil.post(transactions, effects, moment);
        return;
    end if;

    moment := tekil.post_backdated(transactions, effects, moment);
    day := tekil.business_day(moment);
    if exists (select from tekil.short_account s where s.account_id = any (accounts)) then
        perform tekil.repay_earlier_debts(accounts, moment + interval '1 microsecond');
        perform tekil.collect_debts(accounts);
    end if;
    perform tekil.restate_debts(effects, day);
end
$$;

-- Repays, at a past moment, those debts of these accounts that have not grown since its day.
create or replace function tekil.repay_earlier_debts(accounts bigint[], moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    debt record;
begin
    for debt in
        select d.account_id, least(d.owed_minor, b.available_minor) as amount_minor, b.currency
          from tekil.debt d
         cross join lateral (select * from tekil.account_balance x where x.account_id = d.account_id offset 0) b
         where d.account_id = any (accounts) and b.available_minor > 0
         order by d.account_id
    loop
        continue when exists (select from tekil.later_debt_changes(debt.currency, tekil.business_day(moment)) c
                               where c.account_id is null or c.account_id = debt.account_id and c.amount_minor > 0);
        perform tekil.change_debt(debt.account_id, 'repaid', -debt.amount_minor,
                                  tekil.post_debt(debt.account_id, -debt.amount_minor, moment, 'debt collection'),
                                  null);
    end loop;
end
$$;

-- Makes each day from `first_day` to yesterday end with a balance or a debt for these accounts, and never with both.
-- Reserved money may stand beside a debt. An account with many entries since `first_day` is left as it is, because
-- every batch of a large report would sum them again.
create or replace function tekil.restate_debts(effects tekil.effect_row[], first_day date) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    zone constant text := (select c.time_zone from tekil.ledger_calendar c where c.only_row);
    today constant date := tekil.business_day(clock_timestamp());
    shift record;
begin
    for shift in
        with moved as materialized (
            select b.*, m.amount_minor as moved_minor, count(*) over () as accounts
              from (select e.account_id, sum(e.amount_minor) as amount_minor from unnest(effects) e
                     where e.part = 'entry' group by 1) m
             cross join lateral (select * from tekil.account_balance x where x.account_id = m.account_id offset 0) b
             where first_day < today
               and not (select a.may_overdraw from tekil.account a where a.account_id = m.account_id)),
        debt_change as materialized (
            select c.*, u.currency
              from (select distinct m.currency from moved m) u, tekil.later_debt_changes(u.currency, first_day) c),
        debtor as materialized (
            select m.*, coalesce(d.owed_minor, 0) as owed_minor,
                   greatest(tekil.most_restated_entries() / m.accounts, 20) as most
              from moved m
              left join lateral (select * from tekil.debt x where x.account_id = m.account_id offset 0) d on true
             where (m.moved_minor < 0 or d.owed_minor > 0 or m.account_id in (select c.account_id from debt_change c))
               and m.currency not in (select c.currency from debt_change c where c.account_id is null)),
        entry as materialized (
            select d.account_id, (e.posted_at at time zone zone)::date as day, e.amount_minor,
                   count(*) over (partition by d.account_id) > d.most as is_busy
              from debtor d
             cross join lateral (select x.posted_at, x.amount_minor from tekil.ledger_entry x
                                  where x.account_id = d.account_id
                                    and x.posted_at >= tekil.day_start(first_day + 1, zone)
                                  order by x.posted_at limit d.most + 1) e),
        -- What each day added. The days of an account that is not listed end as the day before them did.
        added as (
            select x.account_id, least(x.day, today) as day, sum(x.balance_minor) as balance_minor,
                   sum(x.owed_minor) as owed_minor
              from (select e.account_id, e.day, e.amount_minor, 0 from entry e
                    union all
                    select c.account_id, c.day, 0, c.amount_minor from debt_change c
                    union all
                    select d.account_id, unnest(array[first_day, today]), 0, 0 from debtor d
                   ) x (account_id, day, balance_minor, owed_minor)
             where x.account_id not in (select e.account_id from entry e where e.is_busy)
             group by 1, 2),
        ended as (
            select d.account_id, a.day, d.reserved_minor,
                   d.available_minor + d.reserved_minor - coalesce(sum(a.balance_minor) over later, 0) as balance_minor,
                   d.owed_minor - coalesce(sum(a.owed_minor) over later, 0) as owed_minor
              from added a join debtor d using (account_id)
            window later as (partition by a.account_id order by a.day
                             rows between 1 following and unbounded following)),
        wanted as (
            select e.account_id, e.day,
                   case when e.day = today then 0
                        when least(e.balance_minor, e.owed_minor) < 0 then -least(e.balance_minor, e.owed_minor)
                        else -least(greatest(e.balance_minor - e.reserved_minor, 0), e.owed_minor) end as added_minor
              from ended e)
        select s.*
          from (select w.account_id, w.day,
                       (w.added_minor - lag(w.added_minor, 1, 0) over (partition by w.account_id order by w.day))
                           ::bigint as amount_minor
                  from wanted w) s
         where s.amount_minor <> 0
         order by s.account_id, s.amount_minor desc -- credits first, so that the current balance covers the debits
    loop
        insert into tekil.debt_change (transaction_id, account_id, cause, amount_minor)
        values (tekil.post_debt(shift.account_id, shift.amount_minor, tekil.time_in_day(shift.day), 'debt collection'),
                shift.account_id, case when shift.amount_minor > 0 then 'incurred' else 'repaid' end,
                shift.amount_minor);
    end loop;
end
$$;

-- The changes of all debts in a currency after a day. A row without an account says that there are too many to list.
create or replace function tekil.later_debt_changes(of_currency text, after_day date)
    returns table (account_id bigint, day date, amount_minor bigint)
    language plpgsql stable rows 5
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    zone constant text := (select c.time_zone from tekil.ledger_calendar c where c.only_row);
    receivable constant bigint := (select a.account_id from tekil.account a
                                    where a.kind = 'system' and a.purpose = 'receivable' and a.currency = of_currency);
begin
    return query
    select case when count(*) over () <= tekil.most_restated_entries() then c.account_id end,
           (e.posted_at at time zone zone)::date, c.amount_minor
      from (select x.transaction_id, x.posted_at from tekil.ledger_entry x
             where x.account_id = receivable and x.posted_at >= tekil.day_start(after_day + 1, zone)
             order by x.posted_at limit tekil.most_restated_entries() + 1) e
     cross join lateral (select * from tekil.debt_change x where x.transaction_id = e.transaction_id offset 0) c;
end
$$;

-- How many later entries one backdated posting reads, shared among its accounts.
create or replace function tekil.most_restated_entries() returns int
    language sql immutable parallel safe
    return 2000;

-- Credits an account from the receivable account, or repays that if the amount is negative. Returns the transaction.
create or replace function tekil.post_debt(account bigint, amount_minor bigint, moment timestamptz, posted_by text,
    payment uuid default null) returns uuid
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := gen_random_uuid();
    currency constant text := (select a.currency from tekil.account a where a.account_id = account);
    receivable constant bigint := tekil.system_account('receivable', currency, null);
begin
    perform tekil.fold_account(a.account_id) from tekil.account a
      where a.account_id = account and a.posting_mode = 'append_only' and amount_minor < 0;
    perform tekil.post_backdated(
        array[tekil.transaction_row(transaction_id => id, kind => 'debt', payment_id => payment,
                                    posted_by => posted_by)],
        case when amount_minor > 0 then tekil.entry_pair(id, receivable, account, amount_minor, currency)
             else tekil.entry_pair(id, account, receivable, -amount_minor, currency) end,
        moment);
    return id;
end
$$;

-- Notes entries that were written with an earlier time, for those who read the ledger by time. The ledger check's
-- checkpoints take them in. If a step of that check is running, it sums those accounts again instead.
create or replace function tekil.note_backdated(effects tekil.effect_row[], moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform set_config('tekil.posted_times',
                       concat(current_setting('tekil.posted_times', true), to_json(moment) #>> '{}', ' '), true);
    if exists (select from tekil.books_turn for share skip locked) then
        update tekil.account_checkpoint c
           set posted_minor = c.posted_minor + e.amount_minor, entries = c.entries + e.entries
          from (select x.account_id, sum(x.amount_minor) as amount_minor, count(*) as entries from unnest(effects) x
                 where x.part = 'entry' group by x.account_id) e
         where c.account_id = e.account_id and c.until > moment;
    end if;
end
$$;

-- The earlier times at which this database transaction has posted.
create or replace function tekil.backdated_times() returns timestamptz[]
    language sql stable
    return string_to_array(rtrim(current_setting('tekil.posted_times', true)), ' ')::timestamptz[];
