-- The bank reconciliation of ledger days. See books/bank_reconciliation.sql.

-- The lines whose statement and ledger amounts differ. All others of a currency are one row of the kind `reconciled`,
-- so each column adds up to the movement of the statements or of the ledger's bank accounts. Deposits are positive.
create function console.bank_reconciliation(first_day date, last_day date)
    returns table (currency text, exponent int, kind text, day date, reference text, subject text,
                   statement_minor numeric, posted_minor numeric)
    language sql stable security definer rows 20
    set search_path = pg_catalog
as $$
    with line as materialized (select * from tekil.bank_reconciliation(first_day, last_day))
    select l.currency, c.exponent::int, l.kind, l.day, l.reference, l.subject, l.statement_minor, l.posted_minor
      from (select * from line x where x.statement_minor <> x.posted_minor
            union all
            select x.currency, 'reconciled', null, null, null, sum(x.statement_minor), sum(x.posted_minor)
              from line x where x.statement_minor = x.posted_minor group by x.currency) l
      join tekil.currency c on c.code = l.currency
$$;
grant execute on function console.bank_reconciliation to tekil_support, tekil_auditor, tekil_admin;

-- The statements' matched lines of these days, and what these days have posted for matched lines of any day.
create function console.bank_comparison(first_day date, last_day date)
    returns table (currency text, exponent int, matched_minor numeric, posted_minor numeric)
    language sql stable security definer rows 2
    set search_path = pg_catalog
as $$
    select b.currency, c.exponent::int, sum(b.statement_minor), sum(b.posted_minor)
      from tekil.bank_reconciliation(first_day, last_day) b join tekil.currency c on c.code = b.currency
     where b.kind in ('payout', 'withdrawal', 'void')
     group by b.currency, c.exponent
$$;
grant execute on function console.bank_comparison to tekil_support, tekil_auditor, tekil_admin;
