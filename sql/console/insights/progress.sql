-- Which payments the rollups hold.
select p.counted_from_us, p.counted_until_us, p.backfill_percent from console.insight_progress p
