-- The export of closed days as an hledger journal. See export_parts.sql.

-- One part of the journal: the opening balances if it is the first, its transactions, and at the end of a day the
-- stored closing balances as assertions. A chart divides the accounts that those are about, so it leaves them out.
create or replace function tekil.hledger_lines(export tekil.export_request, of_day date, since timestamptz,
    until timestamptz) returns setof text
    language plpgsql stable rows 1000
    set search_path = pg_catalog
as $$
begin
    if since = tekil.day_begins(export.first_day) and (export.is_summed or of_day = export.first_day) then
        return query select * from tekil.hledger_opening(export.first_day, export.chart);
    end if;
    if export.is_summed then
        return query select * from tekil.hledger_sums(export.first_day, of_day, export.chart);
    else
        return query select * from tekil.hledger_entries(of_day, since, until, export.chart);
    end if;
    if until < tekil.day_begins(of_day + 1) or export.chart is not null then
        return;
    end if;
    return next to_char(of_day, 'YYYY-MM-DD') || ' Closing balances';
    return query
    select format('    %s  0 %3$s = %2$s %3$s', tekil.hledger_name(b.account_code, b.account_name),
                  tekil.decimal_text(-b.closing_minor, c.exponent), b.currency)
      from tekil.day_balance b join tekil.currency c on c.code = b.currency
     where b.day = of_day order by b.currency collate "C", b.account_code collate "C";
end
$$;

-- The head of a journal: the types of a chart's accounts, which hledger's statements need, and the opening balances.
create or replace function tekil.hledger_opening(of_day date, chart jsonb) returns setof text
    language sql stable rows 30
    set search_path = pg_catalog
as $$
    select 'decimal-mark .'
    union all
    (select format('account %s  ; type: %s', a.label,
                   case a.type when 'expense' then 'X' else upper(left(a.type, 1) collate "C") end)
       from (select distinct m.value ->> 'label', m.value ->> 'type' from jsonb_each(chart) m) a (label, type)
      order by a.label collate "C")
    union all
    select to_char(of_day, 'YYYY-MM-DD') || ' Opening balances'
    union all
    (select format('    %s  %s %s', coalesce(tekil.chart_account(chart, null, b.account_code, null) ->> 'label',
                                             tekil.hledger_name(b.account_code, b.account_name)),
                   tekil.decimal_text(-b.opening_minor, c.exponent), b.currency)
       from tekil.day_balance b join tekil.currency c on c.code = b.currency
      where b.day = of_day and b.opening_minor <> 0 order by b.currency collate "C", b.account_code collate "C")
$$;

-- Every transaction of part of a closed day.
create or replace function tekil.hledger_entries(of_day date, since timestamptz, until timestamptz, chart jsonb)
    returns setof text
    language plpgsql stable rows 1000
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    day_text constant text := to_char(of_day, 'YYYY-MM-DD');
    names constant jsonb := (select jsonb_object_agg(b.account_code, tekil.hledger_name(b.account_code, b.account_name))
                               from tekil.day_balance b where b.day = of_day);
begin
    return query
    select t.text
      from (select x.*, x.line = min(x.line) over (partition by x.transaction_id) as is_first from tekil.coded_entry x
             where x.posted_at >= since and x.posted_at < until) e
      join tekil.currency c on c.code = e.currency
     cross join lateral (
           select 0, format('%s (%s) %s', day_text, e.transaction_id, regexp_replace(
                         concat_ws(', ', case when e.is_void then 'void' else tekil.posting_title(e.kind) end,
                                   'invoice ' || s.invoice_id, 'payout ' || s.payout,
                                   'merchant ' || s.merchant, s.reference,
                                   'dated ' || to_char(nullif(s.source_date, of_day), 'YYYY-MM-DD')),
                         '[;|[:cntrl:]]', ' ', 'g'))
             from tekil.posting_source s where e.is_first and s.transaction_id = e.transaction_id
           union all
           select 1, format('    %s  %s %s',
                            coalesce(tekil.chart_account(chart, e.kind, e.account_code, e.amount_minor > 0) ->> 'label',
                                     names ->> e.account_code),
                            tekil.decimal_text(-e.amount_minor::numeric, c.exponent), e.currency)) t (place, text)
     order by e.posted_at, e.transaction_id, e.line, t.place;
end
$$;

-- The summed journal of closed days: a transaction for each posting kind and currency, on the last day.
create or replace function tekil.hledger_sums(first_day date, last_day date, chart jsonb) returns setof text
    language sql stable rows 50
    set search_path = pg_catalog
as $$
    select case when s.account is null
                then format('%s (%s) %s', to_char(last_day, 'YYYY-MM-DD'), s.journal_id, tekil.posting_title(s.kind))
                else format('    %s  %s %s', tekil.hledger_name(s.account, s.name),
                            tekil.decimal_text(case when s.is_credit then -1 else 1 end * sum(s.amount_minor),
                                               c.exponent), s.currency) end
      from tekil.journal_sums(first_day, last_day, chart) s join tekil.currency c on c.code = s.currency
     group by s.currency, c.exponent, s.kind, s.journal_id, rollup ((s.is_credit, s.account, s.name))
     order by s.currency collate "C", s.kind collate "C", s.is_credit nulls first, s.account collate "C"
$$;

-- An account's name in a journal. Two spaces of any kind would end it, and a semicolon would begin a comment.
create or replace function tekil.hledger_name(account text, name text) returns text
    language sql immutable parallel safe
    return btrim(regexp_replace(account || ' ' || name, '[;[:cntrl:] \u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]+',
                                ' ', 'g'));
