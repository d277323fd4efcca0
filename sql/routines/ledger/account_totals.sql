-- An account's totals are the sums of its entries before an instant at which the ledger is locked, so they never
-- change. A reader takes the latest total and adds the entries after it, which is right with any number of totals. The
-- day close stores one at the end of a day, but only once an account has 20 entries since its last: a quiet wallet
-- needs none.

-- An account's latest total up to an instant. Without one, it is zero at the beginning of time.
create or replace function tekil.total_before(account bigint, instant timestamptz)
    returns table (until timestamptz, entries bigint, debit_minor numeric, credit_minor numeric)
    language sql stable rows 1
as $$
    select coalesce(t.until, '-infinity'), coalesce(t.entries, 0), coalesce(t.debit_minor, 0),
           coalesce(t.credit_minor, 0)
      from (select) one
      left join (select * from tekil.account_total x where x.account_id = account and x.until <= instant
                  order by x.until desc limit 1) t on true
$$;
grant execute on function tekil.total_before to tekil_engine;

-- The time of an account's nth entry in a period, or null if it has fewer.
create or replace function tekil.nth_entry(account bigint, since timestamptz, until timestamptz, n bigint)
    returns table (posted_at timestamptz)
    language sql stable rows 1
as $$
    select (select e.posted_at from tekil.ledger_entry e
             where e.account_id = account and e.posted_at >= since and e.posted_at < until
             order by e.posted_at offset n - 1 limit 1)
$$;
grant execute on function tekil.nth_entry to tekil_engine;

-- Sums an account's entries in a period. The order keeps the plan on the account's index.
create or replace function tekil.sum_account(account bigint, since timestamptz, until timestamptz)
    returns table (entries bigint, debit_minor numeric, credit_minor numeric)
    language sql stable rows 1
as $$
    select count(*), coalesce(-sum(e.amount_minor) filter (where e.amount_minor < 0), 0),
           coalesce(sum(e.amount_minor) filter (where e.amount_minor > 0), 0)
      from (select x.amount_minor from tekil.ledger_entry x
             where x.account_id = account and x.posted_at >= since and x.posted_at < until order by x.posted_at) e
$$;
grant execute on function tekil.sum_account to tekil_engine;

-- Stores the due totals of the next 1,000 accounts after `after`, and returns the last account that is complete, or
-- null if none is left. `day_ends` are ascending and locked. A total adds about `most` entries at the most, so a long
-- history gets several. After `deadline` it stores only one.
create or replace function tekil.total_accounts(after bigint, day_ends timestamptz[], most int, deadline timestamptz)
    returns bigint
    language plpgsql
    set search_path = pg_catalog
    set enable_bitmapscan = off
as $$
declare
    fewest constant int := 20;
    locked constant timestamptz := day_ends[cardinality(day_ends)];
    account record;
    reached timestamptz;
    complete bigint;
begin
    for account in
        select a.account_id, n.posted_at is not null as is_due
          from (select x.account_id from tekil.account x where x.account_id > after order by x.account_id limit 1000) a,
               tekil.total_before(a.account_id, 'infinity') t, tekil.nth_entry(a.account_id, t.until, locked, fewest) n
         order by a.account_id
    loop
        while account.is_due loop
            if reached is not null and clock_timestamp() >= deadline then
                return coalesce(complete, after);
            end if;
            with part as materialized (
                select t.*, least(d.ends_at, m.posted_at + interval '1 microsecond') as ends_at
                  from tekil.total_before(account.account_id, 'infinity') t,
                       tekil.nth_entry(account.account_id, t.until, locked, fewest) n,
                       lateral (select day_ends[width_bucket(n.posted_at, day_ends) + 1] as ends_at offset 0) d,
                       tekil.nth_entry(account.account_id, t.until, d.ends_at, greatest(most, fewest)) m
                 where d.ends_at is not null)
            insert into tekil.account_total (account_id, until, entries, debit_minor, credit_minor)
            select account.account_id, p.ends_at, p.entries + s.entries, p.debit_minor + s.debit_minor,
                   p.credit_minor + s.credit_minor
              from part p, tekil.sum_account(account.account_id, p.until, p.ends_at) s
            returning until into reached;
            account.is_due := found and reached < locked;
            reached := coalesce(reached, locked);
        end loop;
        complete := account.account_id;
    end loop;
    return complete;
end
$$;

-- The sum of an account's entries before an instant. It counts forward from the latest total, or back from the balance
-- if fewer entries lie on that side, so that a recent period does not pay for the open days before it.
create or replace function tekil.posted_before(account bigint, instant timestamptz) returns numeric
    language plpgsql stable strict
    set search_path = pg_catalog
    set enable_bitmapscan = off
as $$
declare
    total record;
    most bigint := 100;
begin
    select * into total from tekil.total_before(account, instant);
    while (select n.posted_at from tekil.nth_entry(account, total.until, instant, most) n) is not null loop
        if (select n.posted_at from tekil.nth_entry(account, instant, 'infinity', most) n) is null then
            return (select case b.normal_side when 'credit' then 1 else -1 end
                           * (b.available_minor::numeric + b.reserved_minor) - s.credit_minor + s.debit_minor
                      from tekil.account_balance b, tekil.sum_account(account, instant, 'infinity') s
                     where b.account_id = account);
        end if;
        most := most * 4;
    end loop;
    return (select total.credit_minor - total.debit_minor + s.credit_minor - s.debit_minor
              from tekil.sum_account(account, total.until, instant) s);
end
$$;

-- An account's debits and credits before an instant: its latest total, and the entries after that.
create or replace function tekil.total_at(account bigint, instant timestamptz)
    returns table (debit_minor numeric, credit_minor numeric)
    language sql stable rows 1
as $$
    select t.debit_minor + s.debit_minor, t.credit_minor + s.credit_minor
      from tekil.total_before(account, instant) t, tekil.sum_account(account, t.until, instant) s
$$;
