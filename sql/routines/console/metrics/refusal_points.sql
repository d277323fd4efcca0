-- needs: console/version
-- Refused requests per second, for each bucket and subject that had any. The breakdown is 'all', 'cause' or 'merchant'; it returns
-- the six subjects with the most refusals. The merchant of a request that was not authenticated is ''.
create function console.refusal_points(since timestamptz, until timestamptz, breakdown text, step int)
    returns table (at timestamptz, step_seconds int, subject text, requests bigint, rate numeric)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    first_bucket timestamptz := date_bin(make_interval(secs => step), since, 'epoch');
begin
    return query
    with counted as materialized (
        select s.at, case breakdown when 'cause' then s.cause collate "default" when 'merchant' then coalesce(m.name, '') else '' end as name,
               sum(s.requests)::bigint as requests
          from tekil.refusal_sample s left join tekil.merchant m on m.merchant_id = s.merchant_id
         where s.step_seconds = step and s.at >= first_bucket and s.at < until group by 1, 2),
    subjects as (select c.name from counted c group by c.name order by sum(c.requests) desc, c.name limit 6)
    -- The newest bucket is not full yet.
    select c.at, step, c.name, c.requests,
           c.requests / greatest(least(extract(epoch from statement_timestamp() - c.at), step), 1)
      from counted c join subjects n using (name) order by c.name, c.at;
end
$$;
revoke all on function console.refusal_points from public;
grant execute on function console.refusal_points to tekil_support, tekil_auditor, tekil_admin;
