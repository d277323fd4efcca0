-- Covers the whole minutes [since, until) with the fewest buckets: days in the middle, then hours, and minutes at the ends.
create or replace function tekil.flow_buckets(since timestamptz, until timestamptz)
    returns table (width int, first_bucket timestamptz, until_bucket timestamptz)
    language sql stable parallel safe rows 5
    set search_path = pg_catalog
as $$
    with whole as (
        select w.width, date_bin(l.length, since - interval '1 microsecond', 'epoch') + l.length as first, date_bin(l.length, until, 'epoch') as last
          from unnest('{60,3600,86400}'::int[]) w (width), make_interval(secs => w.width) l (length)),
    nested as (
        select w.*, lead(w.first) over wider as wider_first, lead(w.last) over wider as wider_last
          from whole w where w.first < w.last
        window wider as (order by w.width))
    select n.width, s.first, s.last
      from nested n, lateral (values (n.first, coalesce(n.wider_first, n.last)), (n.wider_last, n.last)) s (first, last)
     where s.first < s.last
$$;
revoke all on function tekil.flow_buckets from public;
