-- Data for the settlement benchmark.

-- name: days
-- The time that seeded payments were charged in, as a file's trailer tells it: the last ones end just after midnight.
select to_char(d.until - interval '30 days', 'YYYY-MM-DD"T"HH24:MI:SS"Z"') || '/' || to_char(d.until + interval '1 second', 'YYYY-MM-DD"T"HH24:MI:SS"Z"')
  from (select date_trunc('day', clock_timestamp()) at time zone 'UTC' as until) d

-- name: vacuum
-- What autovacuum may do at any moment of an import.
vacuum (analyze) tekil.settlement_line_all, tekil.settlement_match_all, tekil.settlement_consequence_all, tekil.settlement_file_all, tekil.payment

-- name: lines
-- The next $4 charges of provider $1 after ($2, $3), as lines of tekil-bank's end-of-day file; how many, their sum, and
-- where they end.
select string_agg('charge,' || c.provider_reference || ',' || c.operation_id || ',' || c.invoice_id || ','
                  || tekil.amount_text(c.amount_minor, 2) || ',TRY,'
                  || to_char(c.completed_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') || E'\r\n', ''
                  order by c.created_at, c.operation_id),
       count(*), sum(c.amount_minor)::bigint, max(c.created_at)::text,
       (array_agg(c.operation_id order by c.created_at desc, c.operation_id desc))[1]
  from (select p.* from tekil.payment p
         where p.provider_id = $1::bigint and p.status = 'Completed' and (p.created_at, p.operation_id) > ($2::timestamptz, $3::uuid)
         order by p.created_at, p.operation_id limit $4::bigint) c
