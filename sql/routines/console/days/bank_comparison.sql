-- needs: console/version days/bank_comparison
-- The statements' matched lines of these days, and the bank postings for them. See tekil.bank_comparison.
create function console.bank_comparison(first_day date, last_day date)
    returns table (currency text, exponent int, matched_minor numeric, posted_minor numeric)
    language sql stable security definer rows 2
    set search_path = pg_catalog
as $$
    select b.currency, c.exponent::int, b.matched_minor, b.posted_minor
      from tekil.bank_comparison(first_day, last_day) b join tekil.currency c on c.code = b.currency
$$;
revoke all on function console.bank_comparison from public;
grant execute on function console.bank_comparison to tekil_support, tekil_auditor, tekil_admin;
