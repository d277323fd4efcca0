-- A day's bank reconciliation. Each currency has a row with its totals, without a kind, and then its first 500 lines.
with line as materialized (
    select l.*, row_number() over (partition by l.currency
                                   order by l.kind <> 'reconciled', l.kind = 'unmatched', l.kind, l.day, l.reference) as place
      from console.bank_reconciliation(:day::date, :day::date) l)
select r.currency, r.exponent, r.kind, to_char(r.day, 'YYYY-MM-DD') as day, r.reference, r.subject, r.place, r.lines,
       case when abs(r.statement_minor) < 4e18 then r.statement_minor::bigint end as statement_minor,
       case when abs(r.posted_minor) < 4e18 then r.posted_minor::bigint end as posted_minor,
       case when abs(r.statement_minor - r.posted_minor) < 9e18 then (r.statement_minor - r.posted_minor)::bigint end
           as difference_minor
  from (select l.*, null::bigint as lines from line l where l.place <= 500
        union all
        select l.currency, l.exponent, null, null, null, null, sum(l.statement_minor), sum(l.posted_minor), 0, count(*)
          from line l group by l.currency, l.exponent) r
 order by r.currency <> (select console.main_currency()), r.currency, r.place
