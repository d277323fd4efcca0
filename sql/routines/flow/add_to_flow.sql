-- Adds counts to the buckets of every width. Each has the columns of tekil.flow_rollup, except the width.
create or replace function tekil.add_to_flow(counts jsonb) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.flow_rollup as r (path, width, bucket, provider_id, items, requests)
    select c.path, w.width, date_bin(make_interval(secs => w.width), c.bucket, 'epoch'), c.provider_id, sum(c.items), sum(c.requests)
      from jsonb_to_recordset(counts) c (path text, bucket timestamptz, provider_id bigint, items bigint, requests bigint),
           unnest('{60,3600,86400}'::int[]) w (width)
     group by 1, 2, 3, 4
    on conflict on constraint flow_rollup_pkey do update set items = r.items + excluded.items, requests = r.requests + excluded.requests
$$;
revoke all on function tekil.add_to_flow from public;
