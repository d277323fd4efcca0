-- needs: console/version settlement/staging/visible_rows
-- What charts mark in a range: 'outage', 'alarm', 'import' and 'restart'. An outage is the alarm of an open circuit breaker, and
-- ended_at is null while it lasts. Other marks of one kind that would share a pixel are merged into the most urgent or latest
-- one, and `times` counts them. The subject is the provider, the alarm's subject or the engine's host.
create function console.chart_marks(since timestamptz, until timestamptz)
    returns table (mark text, at timestamptz, ended_at timestamptz, times bigint, subject text, alarm_kind text, priority int,
        peak numeric, threshold bigint, cause text, began_at timestamptz)
    language plpgsql stable security definer rows 20
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    width constant interval := make_interval(secs => greatest(extract(epoch from until - since) / 100, 1));
begin
    return query
    with raised as materialized (
        select a.* from tekil.alarm a where a.raised_at is not null and (a.cleared_at is null or a.cleared_at > since)),
    moments (mark, at, ended_at, subject, kind, priority, peak, threshold, cause, began_at) as (
        select 'alarm', a.raised_at, a.cleared_at, a.subject, a.kind, a.priority, a.peak, a.threshold, a.cause, a.began_at
          from raised a where a.kind <> 'provider' and a.raised_at >= since and a.raised_at < until
        union all
        select 'import', f.imported_at, null, v.name, null, null, null, null, null, null
          from tekil.settlement_file f join tekil.provider v on v.provider_id = f.provider_id
         where f.state = 'imported' and f.imported_at >= since and f.imported_at < until
        union all
        select 'restart', i.started_at, null, i.host, null, null, null, null, null, null
          from tekil.engine_instance i where i.started_at >= since and i.started_at < until)
    (select 'outage', a.began_at, a.cleared_at, 1::bigint, a.subject, a.kind, a.priority, a.peak, a.threshold, a.cause, a.began_at
       from raised a where a.kind = 'provider' and a.began_at < until
      order by coalesce(a.cleared_at, until) - a.began_at desc limit 200)
    union all
    (select distinct on (m.mark, date_bin(width, m.at, 'epoch'))
            m.mark, m.at, m.ended_at, count(*) over (partition by m.mark, date_bin(width, m.at, 'epoch')), m.subject, m.kind,
            m.priority, m.peak, m.threshold, m.cause, m.began_at
       from moments m order by m.mark, date_bin(width, m.at, 'epoch'), m.priority, m.at desc);
end
$$;
revoke all on function console.chart_marks from public;
grant execute on function console.chart_marks to tekil_support, tekil_auditor, tekil_admin;
