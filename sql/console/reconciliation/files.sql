-- A page of settlement files, newest first by (imported_at, file_id), with what each leaves open: how many lines and payments, how
-- many of them have a case, and the money of the first currency with how many currencies there are.
select f.file_id, f.imported_us, f.name, f.provider, f.day, f.read_count, f.inserted_count + f.known_count as line_count, f.state,
       f.proof, f.consequences, f.imported_by, o.open, o.cases, o.lines, o.difference_minor, o.currency, o.exponent, o.currencies,
       exists (select from console.action_request r
                where r.kind in ('apply_settlement', 'void_settlement', 'confirm_layout') and r.object_id = f.file_id::text and r.is_open) as has_request
  from console.settlement_file f
 cross join lateral (
       select coalesce(sum(s.times), 0)::bigint as open, coalesce(sum(s.cases), 0)::bigint as cases, coalesce(sum(s.lines), 0)::bigint as lines,
              (array_agg(case when abs(s.difference) < 9e18 then s.difference::bigint end order by s.currency))[1] as difference_minor, min(s.currency) as currency,
              (array_agg(s.exponent order by s.currency))[1] as exponent, count(s.currency) as currencies
         from (select x.currency, x.exponent, count(*) as times, count(x.case_id) as cases, count(x.line_id) as lines,
                      sum(x.difference_minor) as difference
                 from console.settlement_exception x where x.file_id = f.file_id and x.is_open
                group by x.currency, x.exponent) s) o
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where open
   and (f.consequences = 'held' and f.state = 'imported' or f.state = 'quarantined'
        or exists (select from console.settlement_exception x where x.file_id = f.file_id and x.is_open))
--@ after older
   and (f.imported_at, f.file_id) < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::bigint)
--@ after older_or_same
   and (f.imported_at, f.file_id) <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::bigint)
--@ after newer
   and (f.imported_at, f.file_id) > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::bigint)
--@ after newer_or_same
   and (f.imported_at, f.file_id) >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::bigint)
--@ order newest
 order by f.imported_at desc, f.file_id desc
--@ order oldest
 order by f.imported_at, f.file_id
