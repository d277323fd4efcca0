-- needs: insights/insight_widths
-- Covers each period [froms[slot], untils[slot]) with the fewest buckets: the widest in its middle, narrower ones at its ends.
-- Times are Unix seconds. A quarter of an hour belongs to the period in which it begins.
create or replace function tekil.insight_spans(froms bigint[], untils bigint[])
    returns table (slot int, width int, first_bucket bigint, until_bucket bigint)
    language sql immutable parallel safe rows 20
    set search_path = pg_catalog
as $$
    with whole as (
        select p.slot::int, w.width, (p.since + w.width - 1) / w.width * w.width as first, (p.until + 899) / w.width * w.width as until
          from unnest(froms, untils) with ordinality p (since, until, slot), unnest(tekil.insight_widths()) w (width)),
    nested as (
        select w.*, lead(w.first) over wider as wider_first, lead(w.until) over wider as wider_until
          from whole w where w.first < w.until
        window wider as (partition by w.slot order by w.width))
    select n.slot, n.width, s.first, s.until
      from nested n, lateral (values (n.first, coalesce(n.wider_first, n.until)), (n.wider_until, n.until)) s (first, until)
     where s.first < s.until
$$;
revoke all on function tekil.insight_spans from public;
