-- needs: console/version
-- The finest stored resolution, in seconds, that covers a range in at most 400 buckets.
create function console.metric_step(since timestamptz, until timestamptz) returns int
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select coalesce(min(r.step_seconds) filter (where since >= statement_timestamp() - r.retention
                                                  and extract(epoch from until - since) <= 400 * r.step_seconds),
                    max(r.step_seconds))
      from tekil.metric_resolution r
$$;
revoke all on function console.metric_step(timestamptz, timestamptz) from public;
grant execute on function console.metric_step(timestamptz, timestamptz) to tekil_support, tekil_auditor, tekil_admin;
