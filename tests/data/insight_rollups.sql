-- For timing the Insights page: replaces a benchmark workspace's rollups with those of 10.5 million payments over a year.
-- Each quarter of an hour has 5 payments for each of 20 merchants at 3 providers, and 20 declines with 10 codes.
truncate tekil.insight_rollup, tekil.insight_decline;
create temporary table quarter as
select extract(epoch from now())::bigint / 900 * 900 - 900 * n as bucket, n from generate_series(365 * 96, 1, -1) n;

insert into tekil.insight_rollup
select w.width, w.bucket, m, v, (array['TRY', 'TRY', 'EUR'])[v], 5 * w.n, 4 * w.n, w.n, 0, w.n / 10, w.n / 100, w.n, w.n / 2, 5 * w.n,
       w.n / 20, 900 * w.n, 120000 * w.n, 1000 * w.n
  from (select width, q.bucket / width * width as bucket, count(*) as n from quarter q, unnest(tekil.insight_widths()) width group by 1, 2) w,
       generate_series(1, 20) m, generate_series(1, 3) v
 order by w.bucket;

insert into tekil.insight_decline
select width, q.bucket / width * width, m, d.v, (array['TRY', 'TRY', 'EUR'])[d.v], 'code_' || d.code, count(*)
  from quarter q, generate_series(1, 20) m, unnest(tekil.insight_widths()) width,
       lateral (select 1 + (q.n + m) % 3 as v, abs(hashint4(q.n * 20 + m) % 10) as code) d
 group by 1, 2, 3, 4, 5, 6
 order by 2;
analyze tekil.insight_rollup, tekil.insight_decline;
