-- What a case had at risk just before an instant. Changes are kept only until their day is closed.
create or replace function tekil.case_amount(of_case bigint, until timestamptz) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce((select h.earlier_minor from tekil.case_amount_change h
                      where h.case_id = of_case and h.changed_at >= until order by h.changed_at limit 1),
                    (select c.at_risk_minor from tekil.reconciliation_case c where c.case_id = of_case))
$$;
revoke all on function tekil.case_amount(bigint, timestamptz) from public;
