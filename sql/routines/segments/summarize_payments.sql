-- needs: segments/add_segment_terms segments/apply_segment_changes
-- One step of the payment segments: a segment of new payments, or else one of the backfill from the newest payment to the oldest, and
-- late changes. A slice has about `slice_rows` payments. Returns whether more is waiting. One engine works at a time.
-- It stays behind the horizon of tekil.roll_up_insights, before which every change of a payment is committed or logged.
create or replace function tekil.summarize_payments(slice_rows int default 128) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    size constant int := 64 * slice_rows;
    batch constant int := 2000;
    horizon timestamptz;
    first timestamptz;
    last timestamptz;
    times timestamptz[];
    made tekil.payment_segment;
begin
    select s.horizon into horizon from tekil.insight_progress s for update skip locked;
    if horizon is null or horizon > clock_timestamp() - interval '20 seconds' then -- the clock was set back, and a reset follows
        return false;
    end if;
    first := (select min(g.since) from tekil.payment_segment g);
    last := (select g.until from tekil.payment_segment g order by g.since desc limit 1);
    times := array(select p.created_at from tekil.payment p where p.created_at >= last and p.created_at < horizon
                    order by p.created_at limit size);
    if cardinality(times) = size then
        made.since := last;
        made.until := times[size] + interval '1 microsecond';
    elsif first is null or isfinite(first) then
        times := array(select t.created_at from (select p.created_at from tekil.payment p where p.created_at < coalesce(first, horizon)
                                                  order by p.created_at desc limit size) t order by 1);
        made.since := case when cardinality(times) = size then times[1] when first is not null then '-infinity' end;
        made.until := coalesce(first, horizon);
    end if;
    if made.since is not null then
        insert into tekil.payment_segment (since, until, edges)
        values (made.since, made.until,
                made.since || array(select times[i] from generate_series(slice_rows + 1, cardinality(times), slice_rows) i));
        perform tekil.add_segment_terms(array[made.since], array[made.until], true);
    end if;
    return tekil.apply_segment_changes(batch) = batch or made.since is not null;
end
$$;
revoke all on function tekil.summarize_payments from public;
grant execute on function tekil.summarize_payments to tekil_engine;
