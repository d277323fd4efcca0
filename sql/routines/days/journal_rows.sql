-- needs: days/posting_title days/decimal_text
-- The rows of a closed day's summarized journal for tekil.day_export: one balanced journal for each posting kind and currency.
create or replace function tekil.journal_rows(of_day date) returns table (record text, cells text[], row_count bigint)
    language sql stable rows 50
    set search_path = pg_catalog
as $$
    select 'header', '{transaction_id,account_code,account_name,description,currency,debit,credit,entries}', null::bigint
    union all
    (select case when p.kind is null then 'total' else 'line' end,
            array[to_char(of_day, 'YYYYMMDD') || '-' || p.kind || '-' || p.currency, p.account_code, b.account_name,
                  'Tekil ' || tekil.posting_title(p.kind) || ' postings', p.currency,
                  tekil.decimal_text(sum(p.amount_minor) filter (where not p.is_credit), c.exponent),
                  tekil.decimal_text(sum(p.amount_minor) filter (where p.is_credit), c.exponent), sum(p.entries)::text],
            case when p.kind is null then count(*) end
       from tekil.day_posting p join tekil.day_balance b using (day, account_code, currency) join tekil.currency c on c.code = p.currency
      where p.day = of_day
      group by p.currency, c.exponent, rollup ((p.kind, p.is_credit, p.account_code, b.account_name))
      order by p.kind is null, p.currency collate "C", p.kind collate "C", p.is_credit, p.account_code collate "C")
$$;
revoke all on function tekil.journal_rows(date) from public;
