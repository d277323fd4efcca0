-- needs: days/posting_title days/posting_source payments/utc_text days/decimal_text days/coded_entry
-- The rows of a closed day's detailed journal for tekil.day_export: one for each entry. The totals are those stored at the close, so
-- they also check the lines. Account names are left out, because they can be changed or erased.
create or replace function tekil.detailed_journal_rows(of_day date) returns table (record text, cells text[], row_count bigint)
    language plpgsql stable rows 1000
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    closed constant tekil.closed_day := (select d from tekil.closed_day d where d.day = of_day);
begin
    return query select 'header', '{transaction_id,line,posted_at,account_code,account_id,description,currency,debit,credit,'
                                  'source_date,invoice,payout,merchant,provider,reference}'::text[], null::bigint;
    return query
    select 'line', array[e.transaction_id::text, e.line::text, tekil.utc_text(e.posted_at),
               e.account_code, e.account_id::text, concat('Tekil ', tekil.posting_title(e.kind), ' of payment ' || e.operation_id,
                   case e.kind when 'withdrawal_return' then (
                       select ' of withdrawal ' || p.withdrawal_id from tekil.withdrawal_posting p where p.transaction_id = e.transaction_id) end),
               e.currency,
               case when e.amount_minor < 0 then tekil.decimal_text(-e.amount_minor::numeric, c.exponent) end,
               case when e.amount_minor > 0 then tekil.decimal_text(e.amount_minor, c.exponent) end,
               to_char(coalesce(s.source_date, of_day), 'YYYY-MM-DD'), s.invoice_id, s.payout, s.merchant, s.provider, s.reference], null::bigint
      from tekil.coded_entry e join tekil.currency c on c.code = e.currency
     cross join lateral (select * from tekil.posting_source x where x.transaction_id = e.transaction_id offset 0) s
     where e.posted_at >= closed.starts_at and e.posted_at < closed.ends_at order by e.posted_at, e.transaction_id, e.line;
    return query
    select 'total', array[null, null, null, null, null, null, p.currency,
               tekil.decimal_text(sum(p.amount_minor) filter (where not p.is_credit), c.exponent),
               tekil.decimal_text(sum(p.amount_minor) filter (where p.is_credit), c.exponent), null, null, null, null, null, null], sum(p.entries)::bigint
      from tekil.day_posting p join tekil.currency c on c.code = p.currency
     where p.day = of_day group by p.currency, c.exponent order by p.currency collate "C";
end
$$;
revoke all on function tekil.detailed_journal_rows(date) from public;
