-- The trial balance of Day close and Reports, and the accounts behind its rows.

-- The trial balance of these days, closed or not, in the form of console.day_balance. Closed days come from their
-- stored balances. Open days are summed from the entries since the last close, or from all entries if there is none.
-- A period may begin before the first closed day. Those earlier entries are in that day's opening balances, so they
-- are subtracted there and counted as movements.
create function console.trial_balance(first_day date, last_day date)
    returns table (account_code text, account_name text, currency text, exponent int, opening_minor numeric,
                   debit_minor numeric, credit_minor numeric, closing_minor numeric)
    language plpgsql stable security definer rows 50
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    base constant tekil.closed_day := (select d from tekil.closed_day d where d.day <= last_day
                                        order by d.day desc limit 1);
    first_closed constant tekil.closed_day := (select d from tekil.closed_day d where d.day <= last_day
                                                order by d.day limit 1);
    since constant timestamptz := tekil.day_begins(least(first_day, current_date + 3));
    until constant timestamptz := tekil.day_begins(least(last_day, current_date + 2) + 1);
begin
    return query
    with entry (account_id, opening, moved) as (
        -- after the last closed day
        select n.account_id, case when n.posted_at < since then n.amount_minor else 0 end,
               case when n.posted_at < since then 0 else n.amount_minor end
          from tekil.ledger_entry n where n.posted_at >= coalesce(base.ends_at, '-infinity') and n.posted_at < until
        union all
        -- before the first closed day
        select n.account_id, -n.amount_minor, n.amount_minor from tekil.ledger_entry n
         where first_day < first_closed.day and n.posted_at >= since and n.posted_at < first_closed.starts_at),
    part (code, name, currency, opening, debit, credit) as (
        select b.account_code, b.account_name, b.currency,
               case when b.day < first_day then b.closing_minor
                    when b.day = greatest(first_day, first_closed.day) then b.opening_minor else 0 end,
               case when b.day < first_day then 0 else b.debit_minor end,
               case when b.day < first_day then 0 else b.credit_minor end
          from tekil.day_balance b where b.day between least(first_day, base.day) and base.day
        union all
        select concat_ws('-', coalesce(k.code, '9999'), a.provider_id), null, a.currency, e.opening, e.debit, e.credit
          from (select n.account_id, sum(n.opening) as opening, -sum(least(n.moved, 0)) as debit,
                       sum(greatest(n.moved, 0)) as credit
                  from entry n group by n.account_id) e
          join tekil.account a on a.account_id = e.account_id
          left join tekil.account_class k on (k.kind, k.purpose) = (a.kind, a.purpose))
    select x.code, coalesce(max(x.name), concat_ws(' ', coalesce(c.name, 'Other'), v.name)), x.currency::text,
           u.exponent::int, sum(x.opening), sum(x.debit), sum(x.credit), sum(x.opening + x.credit - x.debit)
      from part x
      join tekil.currency u on u.code = x.currency
      left join tekil.account_class c on c.code = split_part(x.code, '-', 1)
      left join tekil.provider v on v.provider_id::text = split_part(x.code, '-', 2)
     group by x.code, x.currency, u.exponent, c.name, v.name
    having sum(x.opening) <> 0 or sum(x.debit + x.credit) <> 0;
end
$$;
grant execute on function console.trial_balance(date, date) to tekil_support, tekil_auditor, tekil_admin;

-- The first accounts of one code and currency that have a balance or entries in these days, in the form of
-- console.trial_balance. Each starts from its latest stored total.
create function console.trial_balance_accounts(first_day date, last_day date, of_code text, of_currency text, most int)
    returns table (account_id bigint, owner text, opening_minor numeric, debit_minor numeric, credit_minor numeric,
                   closing_minor numeric)
    language plpgsql stable security definer rows 50
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_bitmapscan = off
    set jit = off
as $$
declare
    since constant timestamptz := tekil.day_begins(first_day);
    until constant timestamptz := tekil.day_begins(last_day + 1);
    class constant tekil.account_class := (select k from tekil.account_class k
                                            where k.code = split_part(of_code, '-', 1));
begin
    return query
    select a.account_id, a.owner, o.credit_minor - o.debit_minor, c.debit_minor - o.debit_minor,
           c.credit_minor - o.credit_minor, c.credit_minor - c.debit_minor
      from (select * from console.coded_account x
             where (x.kind, x.purpose, x.code, x.currency) = (class.kind, class.purpose, of_code, of_currency)
             order by x.account_id offset 0) a,
           tekil.total_at(a.account_id, since) o, tekil.total_at(a.account_id, until) c
     where o.credit_minor <> o.debit_minor or c.debit_minor + c.credit_minor <> o.debit_minor + o.credit_minor
     limit most;
end
$$;
grant execute on function console.trial_balance_accounts to tekil_support, tekil_auditor, tekil_admin;
