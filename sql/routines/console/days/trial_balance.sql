-- needs: console/version days/days_to_close days/account_class
-- The trial balance of these days, closed or not, in the form of console.day_balance. Closed days come from their stored balances.
-- Open days are summed from the entries since the last close, which before the first close are all entries.
create function console.trial_balance(first_day date, last_day date)
    returns table (account_code text, account_name text, currency text, exponent int, opening_minor numeric, debit_minor numeric,
                   credit_minor numeric, closing_minor numeric)
    language plpgsql stable security definer rows 50
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    base constant tekil.closed_day := (select d from tekil.closed_day d where d.day <= last_day order by d.day desc limit 1);
    since timestamptz;
    until timestamptz;
begin
    select min(d.starts_at), max(d.ends_at) into since, until
      from tekil.days_to_close(least(last_day, current_date + 2)) d where d.day >= first_day;
    return query
    select x.code, coalesce(max(x.name), concat_ws(' ', coalesce(c.name, 'Other'), v.name)), x.currency::text, u.exponent::int,
           sum(x.opening), sum(x.debit), sum(x.credit), sum(x.opening + x.credit - x.debit)
      from (select b.account_code, b.account_name, b.currency,
                   case when b.day < first_day then b.closing_minor when b.day = first_day then b.opening_minor else 0 end,
                   case when b.day < first_day then 0 else b.debit_minor end, case when b.day < first_day then 0 else b.credit_minor end
              from tekil.day_balance b where b.day between least(first_day, base.day) and base.day
            union all
            select concat_ws('-', coalesce(k.code, '9999'), a.provider_id), null, a.currency, e.opening, e.debit, e.credit
              from (select n.account_id, coalesce(sum(n.amount_minor) filter (where n.posted_at < since), 0) as opening,
                           coalesce(-sum(n.amount_minor) filter (where n.posted_at >= since and n.amount_minor < 0), 0) as debit,
                           coalesce(sum(n.amount_minor) filter (where n.posted_at >= since and n.amount_minor > 0), 0) as credit
                      from tekil.ledger_entry n where n.posted_at >= coalesce(base.ends_at, '-infinity') and n.posted_at < until
                     group by n.account_id) e
              join tekil.account a on a.account_id = e.account_id
              left join tekil.account_class k on (k.kind, k.purpose) = (a.kind, a.purpose)) x (code, name, currency, opening, debit, credit)
      join tekil.currency u on u.code = x.currency
      left join tekil.account_class c on c.code = split_part(x.code, '-', 1)
      left join tekil.provider v on v.provider_id::text = split_part(x.code, '-', 2)
     group by x.code, x.currency, u.exponent, c.name, v.name having sum(x.opening) <> 0 or sum(x.debit + x.credit) <> 0;
end
$$;
revoke all on function console.trial_balance(date, date) from public;
grant execute on function console.trial_balance(date, date) to tekil_support, tekil_auditor, tekil_admin;
