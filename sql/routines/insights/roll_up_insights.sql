-- needs: insights/add_insights insights/reset_insights flow/roll_up_flow
-- One step of the Insights rollups, of about `batch` rows each: new payments, late changes, and the backfill from the newest
-- payment to the oldest. Returns whether more is waiting. One engine works at a time, and the others return at once.
-- It must be the first write of its transaction. The Overview's rollup shares its lock and its horizon.
create or replace function tekil.roll_up_insights(batch int) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
as $$
declare
    s tekil.insight_progress;
    edge timestamptz;
    changes bigint[];
begin
    select * into s from tekil.insight_progress for update skip locked;
    if not found then
        return false;
    end if;
    if s.horizon > clock_timestamp() - interval '20 seconds' then -- the clock was set back, so the triggers miss changes
        perform tekil.reset_insights();
        return true;
    end if;

    -- The triggers skip a payment's first 20 seconds. A transaction that wrote during them has a lower id than one that began
    -- afterwards, however late it commits. An id from the future was restored from another cluster.
    if s.next_xid < pg_snapshot_xmin(pg_current_snapshot()) and s.next_horizon <= clock_timestamp() - interval '20 seconds' then
        s.horizon := s.next_horizon;
        s.next_xid := null;
    end if;
    if s.next_xid is null or s.next_xid > pg_current_xact_id() or s.next_horizon > now() then
        s.next_horizon := date_trunc('second', now()) - interval '20 seconds';
        s.next_xid := pg_current_xact_id();
    end if;
    s.counted_from := coalesce(s.counted_from, s.horizon);
    s.counted_until := coalesce(s.counted_until, s.horizon);

    if s.counted_until < s.horizon then
        edge := least(s.horizon, (select p.created_at + interval '1 microsecond' from tekil.payment p
                                   where p.created_at >= s.counted_until order by p.created_at offset batch - 1 limit 1));
        s.payments := s.payments + tekil.add_insights(s.counted_until, edge, '{}');
        s.counted_until := edge;
    end if;
    if isfinite(s.counted_from) then
        edge := coalesce((select p.created_at from tekil.payment p
                           where p.created_at < s.counted_from order by p.created_at desc offset batch - 1 limit 1), '-infinity');
        s.payments := s.payments + tekil.add_insights(edge, s.counted_from, '{}');
        s.counted_from := edge;
    end if;
    changes := array(select c.change_id from tekil.insight_change c
                      where c.created_at >= s.counted_from and c.created_at < s.counted_until order by c.created_at
                      fetch first batch rows with ties);
    if cardinality(changes) > 0 then
        perform tekil.add_insights('infinity', 'infinity', changes);
    end if;

    update tekil.insight_progress
       set counted_from = s.counted_from, counted_until = s.counted_until, payments = s.payments, horizon = s.horizon,
           next_horizon = s.next_horizon, next_xid = s.next_xid;
    if tekil.roll_up_flow(s.horizon, batch) then
        return true;
    end if;
    return coalesce(isfinite(s.counted_from) or s.counted_until < s.horizon or cardinality(changes) >= batch, false);
end
$$;
revoke all on function tekil.roll_up_insights from public;
grant execute on function tekil.roll_up_insights to tekil_engine;
