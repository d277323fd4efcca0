-- needs: console/version overview/counted_payments
-- The rollups hold the payments created from counted_from_us, which is null once the backfill is complete, to counted_until_us,
-- which is null until an engine has begun.
create view console.insight_progress as
select case when isfinite(s.counted_from) then (extract(epoch from s.counted_from) * 1000000)::bigint end as counted_from_us,
       (extract(epoch from s.counted_until) * 1000000)::bigint as counted_until_us,
       case when isfinite(s.counted_from) then least(99, 100 * s.payments / (select greatest(sum(c.payments), 1) from tekil.counted_payments c))
       end::bigint as backfill_percent
  from tekil.insight_progress s;
grant select on console.insight_progress to tekil_support, tekil_auditor, tekil_admin;
