-- Whether the rollups of Insights and the Overview have been through the history.
select coalesce(s.counted_from = '-infinity' and isfinite(s.counted_until), false)::text from tekil.insight_progress s
