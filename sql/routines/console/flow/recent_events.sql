-- needs: console/flow/flow_counts
-- What the Overview lists besides the marks of its charts: the decisions of a period on its last 200 requests, and its last three
-- 'recovery' events. A recovery counts the provider's operations that became Unknown during the outage, and those that have ended.
create function console.recent_events(since timestamptz, until timestamptz)
    returns table (event text, at timestamptz, name text, request_id uuid, kind text, amount_minor bigint, exponent int, currency text,
        unknown bigint, resolved bigint)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    (select d.decision, d.at, o.login, r.request_id, r.kind, r.amount_minor, c.exponent::int, r.currency, null::bigint, null::bigint
       from (select x.request_id, x.kind, x.amount_minor, x.currency from tekil.action_request x
              where x.created_at < until order by x.created_at desc limit 200) r
      cross join lateral (select * from tekil.action_decision x where x.request_id = r.request_id offset 0) d
       join tekil.operator o on o.operator_id = d.decided_by
       left join tekil.currency c on c.code = r.currency
      where d.at >= since and d.at < until and d.decision in ('approve', 'reject') order by d.at desc limit 20)
    union all
    select 'recovery', a.cleared_at, a.subject, null, null, null, null, null, f.unknown, f.resolved
      from (select x.subject, x.began_at, x.cleared_at from tekil.alarm x
             where x.kind = 'provider' and x.cleared_at >= since and x.cleared_at < until order by x.cleared_at desc limit 3) a
     -- The calls that open a circuit breaker begin before it opens.
     cross join lateral (select sum(n.items)::bigint as unknown, sum(n.items) filter (where n.path <> 'unknown')::bigint as resolved
                           from console.flow_counts(date_bin('1 minute', a.began_at, 'epoch') - interval '1 minute',
                                                    date_bin('1 minute', a.cleared_at, 'epoch') + interval '1 minute') n
                          where n.provider = a.subject and n.path ^@ 'unknown') f;
end
$$;
revoke all on function console.recent_events from public;
grant execute on function console.recent_events to tekil_support, tekil_auditor, tekil_admin;
