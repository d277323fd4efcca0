-- needs: days/decimal_text
-- The rows of a closed day's trial balance for tekil.day_export.
create or replace function tekil.trial_balance_rows(of_day date) returns table (record text, cells text[], row_count bigint)
    language sql stable rows 50
    set search_path = pg_catalog
as $$
    select 'header', '{account_code,account_name,currency,opening_debit,opening_credit,debit,credit,closing_debit,closing_credit}', null::bigint
    union all
    (select case when b.account_code is null then 'total' else 'line' end,
            array[b.account_code, b.account_name, b.currency,
                  tekil.decimal_text(sum(greatest(-b.opening_minor, 0)), c.exponent), tekil.decimal_text(sum(greatest(b.opening_minor, 0)), c.exponent),
                  tekil.decimal_text(sum(b.debit_minor), c.exponent), tekil.decimal_text(sum(b.credit_minor), c.exponent),
                  tekil.decimal_text(sum(greatest(-b.closing_minor, 0)), c.exponent), tekil.decimal_text(sum(greatest(b.closing_minor, 0)), c.exponent)],
            case when b.account_code is null then count(*) end
       from tekil.day_balance b join tekil.currency c on c.code = b.currency where b.day = of_day
      group by b.currency, c.exponent, rollup ((b.account_code, b.account_name))
      order by b.account_code is null, b.currency collate "C", b.account_code collate "C")
$$;
revoke all on function tekil.trial_balance_rows(date) from public;
