-- One day, the first day that its close would include, and whether any day is closed.
with days as materialized (select * from console.ledger_days())
select d.status, d.time_zone, d.starts_us, d.ends_us, d.request_id::text, d.requested_by, d.approved_by, d.closed_us, d.digest,
       to_char(coalesce((select max(c.day) + 1 from days c where c.status = 'closed'), d.day), 'YYYY-MM-DD'),
       exists (select from days c where c.status = 'closed')
  from days d where d.day = :day::date
