-- The traffic at a moment, as a percentage of the average: an evening peak, quiet nights and slower weekends in Istanbul.
create function pg_temp.rhythm(moment timestamptz) returns int
    language sql stable
    return (select (h[n + 1] * (60 - m) + h[(n + 1) % 24 + 1] * m) / 60 * case when d >= 6 then 80 else 108 end / 100
              from (select '{52, 32, 20, 14, 12, 16, 30, 56, 88, 116, 134, 144, 156, 152, 140, 134, 132, 138, 150, 166, 178, 160,
                             110, 70}'::int[] as h, date_part('hour', t)::int as n, date_part('minute', t)::int as m,
                           date_part('isodow', t)::int as d
                      from timezone('Europe/Istanbul', moment) t) x)
