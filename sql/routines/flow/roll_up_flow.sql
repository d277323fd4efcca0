-- needs: flow/nth_flow_time flow/count_flow flow/check_open_flow
-- One step of the rollup, of about `batch` rows each: new items up to the horizon, the backfill from the newest item to the oldest,
-- and open operations. Returns whether more is waiting. The caller holds the lock of the Insights job.
create or replace function tekil.roll_up_flow(horizon timestamptz, batch int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    s tekil.flow_progress;
    edge timestamptz;
    moved bigint;
begin
    if horizon is null then
        return false;
    end if;
    select * into s from tekil.flow_progress;
    s.counted_from := coalesce(s.counted_from, horizon);
    s.counted_until := coalesce(s.counted_until, horizon);
    if s.counted_until < horizon then
        edge := least(horizon, tekil.nth_flow_time(s.counted_until, horizon, batch - 1, false) + interval '1 microsecond');
        perform tekil.count_flow(s.counted_until, edge);
        s.counted_until := edge;
    end if;
    if isfinite(s.counted_from) then
        edge := coalesce(tekil.nth_flow_time('-infinity', s.counted_from, batch - 1, true), '-infinity');
        perform tekil.count_flow(edge, s.counted_from);
        s.counted_from := edge;
    end if;
    select c.last_id, c.moved into s.checked_id, moved from tekil.check_open_flow(s.checked_id, batch) c;
    update tekil.flow_progress set counted_from = s.counted_from, counted_until = s.counted_until, checked_id = s.checked_id;
    return isfinite(s.counted_from) or s.counted_until < horizon or moved * 10 > batch;
end
$$;
revoke all on function tekil.roll_up_flow from public;
