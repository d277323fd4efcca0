-- Empties the rollups of Insights and the Overview, and the payment segments, so that the job reads every payment again.
create or replace function tekil.reset_insights() returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.insight_progress set counted_from = null, counted_until = null, payments = 0, horizon = null, next_xid = null;
    truncate tekil.insight_rollup, tekil.insight_decline, tekil.insight_disputed;
    update tekil.flow_progress set counted_from = null, counted_until = null, checked_id = null;
    truncate tekil.flow_open, tekil.flow_rollup;
    delete from tekil.payment_segment;
    delete from tekil.payment_segment_term;
$$;
revoke all on function tekil.reset_insights from public;
