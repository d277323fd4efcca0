-- needs: days/has_unreported days/read_provider_activity settlement/files/settlement_cover
-- The providers with payments, refunds or withdrawals in a period that neither a complete file nor a fetch covers, and the first such time.
-- A provider whose reports list all of them needs no cover.
create or replace function tekil.unreported_activity(period tstzrange) returns table (provider_id bigint, since timestamptz)
    language sql stable rows 5
    set search_path = pg_catalog
    set jit = off
as $$
    with covers as materialized (
        select v.provider_id, tekil.settlement_cover(v.provider_id, null) + case when f.starts_on < f.fetched_through then tstzmultirange(
                   tstzrange(f.starts_on::timestamp at time zone z.zone, f.fetched_through::timestamp at time zone z.zone)) else '{}' end as cover
          from tekil.provider v
          left join tekil.settlement_fetch f using (provider_id)
         cross join lateral (select case v.kind when 'iyzico' then 'Europe/Istanbul' else 'UTC' end) z (zone)
         where v.kind <> 'internal'),
    activity as (
        select a.provider_id, a.first_at, a.last_at from tekil.provider_activity a where a.quarter >= lower(period) and a.quarter < upper(period)
        union all
        select a.provider_id, a.first_at, a.last_at
          from tekil.provider_activity_span s
         cross join lateral unnest(tstzmultirange(period) - tstzmultirange(s.noted)) rest
         cross join lateral tekil.read_provider_activity(lower(rest), upper(rest)) a
         where s.only_row
        union all
        select r.provider_id, r.created_at, r.created_at from tekil.refund r
         where r.created_at >= lower(period) and r.created_at < upper(period) and r.status <> 'Failed'
        union all
        -- One that awaited approval counts when it was released, at most two months after its request.
        select w.provider_id, w.sendable_at, w.sendable_at from tekil.withdrawal w
         where w.created_at >= lower(period) - interval '62 days' and w.created_at < upper(period) and w.sendable_at <@ period
           and w.status <> 'Failed')
    select a.provider_id, min(a.first_at) from activity a join covers c using (provider_id)
     where not c.cover @> tstzrange(a.first_at, a.last_at, '[]') group by a.provider_id
    having case when count(*) > 0 then tekil.has_unreported(a.provider_id, period) end -- once for each provider
$$;
revoke all on function tekil.unreported_activity(tstzrange) from public;
