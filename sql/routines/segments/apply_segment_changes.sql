-- needs: segments/add_segment_terms
-- Applies up to `batch` logged changes to their segments, and returns how many it took. A payment without a segment needs nothing.
create or replace function tekil.apply_segment_changes(batch int) returns int
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    most constant bigint := 9e18;
    first constant timestamptz := (select min(g.since) from tekil.payment_segment g);
    last constant timestamptz := (select g.until from tekil.payment_segment g order by g.since desc limit 1);
    taken int;
    times timestamptz[];
begin
    with deleted as (
        delete from tekil.payment_segment_change c
         where c.ctid = any (array(select x.ctid from tekil.payment_segment_change x order by x.created_at limit batch))
        returning c.created_at)
    select count(*), array_agg(distinct d.created_at) filter (where d.created_at >= first and d.created_at < last)
      into taken, times from deleted d;
    if times is null then
        return taken;
    end if;
    perform tekil.add_segment_terms(times, array(select t + interval '1 microsecond' from unnest(times) t), false);

    -- "Still Unknown" is the one term that is taken back, because it matches every later period.
    update tekil.payment_segment_term t set slices = t.slices & ~ended.slices
      from (select g.since, bit_or(tekil.slice_bit(at, g.edges)) as slices
              from unnest(times) at
             cross join lateral (select x.since, x.edges || x.until as edges from tekil.payment_segment x
                                  where x.since <= at order by x.since desc limit 1) g
             where case when tekil.slice_bit(at, g.edges)
                             & (select k.slices from tekil.slices_with_term(g.since, 'unknown_until', most, most) k) <> 0
                        then not exists (select from tekil.payment p
                                          where p.created_at >= g.edges[width_bucket(at, g.edges)]
                                            and p.created_at < g.edges[width_bucket(at, g.edges) + 1] and p.completed_at is null) end
             group by g.since) ended
     where t.field = 'unknown_until' and t.since = ended.since and t.high = most;
    return taken;
end
$$;
revoke all on function tekil.apply_segment_changes from public;
