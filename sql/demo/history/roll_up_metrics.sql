-- Rebuilds every coarser resolution from the samples since $1, finest first.
select count(tekil.roll_up_resolution(r.step_seconds, r.finer, $1::timestamptz))
  from (select x.step_seconds, lag(x.step_seconds) over (order by x.step_seconds) as finer
          from tekil.metric_resolution x order by x.step_seconds offset 1) r
