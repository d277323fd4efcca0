-- needs: days/decimal_text days/coded_entry days/posting_source days/posting_title
-- A closed day as an hledger journal: its opening balances if asked, every transaction, and its stored closing balances as assertions.
create or replace function tekil.hledger_lines(closed tekil.closed_day, with_opening boolean) returns setof text
    language plpgsql stable rows 1000
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
as $$
declare
    day_text constant text := to_char(closed.day, 'YYYY-MM-DD');
begin
    if with_opening then
        return query values ('decimal-mark .'), (day_text || ' Opening balances');
        return query
        select format('    %s %s  %s %s', b.account_code, b.account_name, tekil.decimal_text(-b.opening_minor, c.exponent), b.currency)
          from tekil.day_balance b join tekil.currency c on c.code = b.currency
         where b.day = closed.day and b.opening_minor <> 0 order by b.currency collate "C", b.account_code collate "C";
    end if;
    return query
    select t.text
      from (select x.*, x.line = min(x.line) over (partition by x.transaction_id) as is_first from tekil.coded_entry x
             where x.posted_at >= closed.starts_at and x.posted_at < closed.ends_at) e
      join tekil.day_balance b on (b.day, b.account_code, b.currency) = (closed.day, e.account_code, e.currency)
      join tekil.currency c on c.code = e.currency
     cross join lateral (
           select 0, format('%s (%s) %s', day_text, e.transaction_id, regexp_replace(concat_ws(', ', tekil.posting_title(e.kind),
                         'invoice ' || s.invoice_id, 'payout ' || s.payout, 'merchant ' || s.merchant, s.reference,
                         'dated ' || to_char(nullif(s.source_date, closed.day), 'YYYY-MM-DD')), '[;|[:cntrl:]]', ' ', 'g'))
             from tekil.posting_source s where e.is_first and s.transaction_id = e.transaction_id
           union all
           select 1, format('    %s %s  %s %s', b.account_code, b.account_name, tekil.decimal_text(-e.amount_minor::numeric, c.exponent), e.currency)
           ) t (place, text)
     order by e.posted_at, e.transaction_id, e.line, t.place;
    return next day_text || ' Closing balances';
    return query
    select format('    %s %s  0 %4$s = %3$s %4$s', b.account_code, b.account_name, tekil.decimal_text(-b.closing_minor, c.exponent), b.currency)
      from tekil.day_balance b join tekil.currency c on c.code = b.currency
     where b.day = closed.day order by b.currency collate "C", b.account_code collate "C";
end
$$;
revoke all on function tekil.hledger_lines from public;
