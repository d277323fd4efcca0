-- A day needs a report from each provider that had operations in it. Their times are stored by quarter of an hour.

-- The providers with payments, refunds or withdrawals in a period that neither a complete file nor a fetch covers, and the first such time.
-- A provider whose reports list all of them needs no cover. A period that has not ended cannot be closed, so of its
-- minutes that are not stored yet only the first 2,000 payments are read.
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
         cross join lateral tekil.read_provider_activity(lower(rest), least(upper(rest), (
                 select p.created_at from tekil.payment p where upper(rest) > statement_timestamp() and p.created_at >= lower(rest)
                  order by p.created_at offset 2000 limit 1))) a
         where s.only_row
        union all
        -- One that awaited approval counts when it was released.
        select w.provider_id, w.sendable_at, w.sendable_at from tekil.withdrawal w
         where w.sendable_at >= lower(period) and w.sendable_at < upper(period) and w.status <> 'Failed')
    select a.provider_id, min(a.first_at) from activity a join covers c using (provider_id)
     where not c.cover @> tstzrange(a.first_at, a.last_at, '[]') group by a.provider_id
    having case when count(*) > 0 then tekil.has_unreported(a.provider_id, period) end -- once for each provider
$$;

-- Whether a provider has an operation in a period that no applied report lists.
create or replace function tekil.has_unreported(provider bigint, period tstzrange) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    held constant bigint[] := array(select f.file_id from tekil.settlement_file f
                                     where f.provider_id = provider and f.consequences = 'held' and f.state = 'imported');
begin
    return exists (
        select from tekil.idempotency_record r
         where r.status = 'Unknown' and r.provider_id = provider and r.created_at <@ period and r.kind in ('payment', 'capture', 'refund')
        union all
        select from tekil.oldest_clearing_items() o
         cross join lateral (select from tekil.plain_clearing_item i
                              where i.provider_id = any (array[provider]) and i.currency = o.currency and i.kind in ('charge', 'refund')
                                and i.since >= lower(period) and i.since < upper(period)
                              order by i.provider_id, i.since limit 1) n
         where o.provider_id = provider
        union all
        select from tekil.payment_clearing_items(array(
                        select c.operation_id from tekil.clearing_change c union table tekil.journaled_operation)) i
         where i.provider_id = provider and i.kind in ('charge', 'refund') and i.since <@ period
        union all
        select from tekil.withdrawal w
         where w.provider_id = provider and w.sendable_at >= lower(period) and w.sendable_at < upper(period) and w.status <> 'Failed'
           and not exists (select from tekil.settlement_line l where l.withdrawal_id = w.withdrawal_id and l.file_id <> all (held))
           and not exists (select from tekil.deposit d where d.withdrawal_id = w.withdrawal_id and d.place > 0))
        or tekil.has_unreported_account_payment(provider, period, held);
end
$$;

-- The same for payments from accounts and their refunds, which have no clearing items. Payments have no index by
-- provider, so it reads those of all providers in the times when this one had any. Beyond `most` it assumes that one is
-- unreported: operators can carry that item, whereas a timeout would keep the day from closing.
create or replace function tekil.has_unreported_account_payment(provider bigint, period tstzrange, held_files bigint[],
    most int default 200000) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    busy tstzmultirange;
begin
    if (select v.kind <> 'generic' from tekil.provider v where v.provider_id = provider) then
        return false;
    end if;
    busy := (select tstzmultirange(period) - tstzmultirange(s.noted) from tekil.provider_activity_span s)
            + (select coalesce(range_agg(tstzrange(a.first_at, a.last_at + interval '1 microsecond') * period), '{}')
                 from tekil.provider_activity a
                where a.quarter >= lower(period) and a.quarter < upper(period) and a.provider_id = provider
                  and a.has_account_payments is not false);
    return exists (
        with operation as (
            select o.id, o.needs_line, row_number() over () as place
              from unnest(busy) span
             cross join lateral (
                   select p.operation_id, p.provider_id = provider and p.source = 'account' and p.status = 'Completed'
                     from tekil.payment p where p.created_at >= lower(span) and p.created_at < upper(span)
                   union all
                   select c.payment_id, c.provider_id = provider and c.status = 'Completed'
                          and (select p.source from tekil.payment p where p.operation_id = c.payment_id) = 'account'
                     from tekil.payment_step c
                    where c.kind = 'capture' and c.created_at >= lower(span) and c.created_at < upper(span)
                   union all
                   select r.refund_id, r.provider_id = provider and r.status = 'Completed'
                          and (select p.source from tekil.payment p where p.operation_id = r.operation_id) = 'account'
                     from tekil.refund r where r.created_at >= lower(span) and r.created_at < upper(span)
                   offset 0) o (id, needs_line))
        select from operation o
         where o.place > most
            or o.needs_line and not exists (
                   select from tekil.settlement_match m
                    where m.leg_id = o.id
                      and (held_files = '{}' or (select l.file_id from tekil.settlement_line l
                                                  where l.line_id = m.line_id) <> all (held_files))
                   offset 0));
end
$$;

-- Stores the providers' activity in the next quarter of an hour, once its payments have had time to commit, and the sums
-- of the latest postings to clearing accounts.
create or replace function tekil.note_provider_activity() returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    quarter constant interval := '15 minutes';
    settled constant timestamptz := date_bin(quarter, clock_timestamp() - interval '10 minutes', timestamptz 'epoch');
    span tstzrange;
    since timestamptz;
begin
    perform tekil.fold_clearing_movements();
    select s.noted into span from tekil.provider_activity_span s
     where s.only_row and (isempty(s.noted) or upper(s.noted) < settled) for no key update skip locked;
    if not found then
        return;
    end if;
    since := coalesce(upper(span), settled - quarter);
    insert into tekil.provider_activity select * from tekil.read_provider_activity(since, since + quarter);
    -- Time without payments, such as a night with no engine, is passed at once.
    update tekil.provider_activity_span s
       set noted = tstzrange(coalesce(lower(span), since), least(settled, date_bin(quarter,
               least((select min(p.created_at) from tekil.payment p where p.created_at >= since + quarter),
                     (select min(r.created_at) from tekil.refund r where r.created_at >= since + quarter),
                     (select min(o.created_at) from tekil.payment_step o where o.kind = 'capture' and o.created_at >= since + quarter)),
               timestamptz 'epoch')))
     where s.only_row;
    delete from tekil.provider_activity a where a.quarter < (select max(d.ends_at) from tekil.closed_day d);
end
$$;
grant execute on function tekil.note_provider_activity() to tekil_engine;

-- The first and last payment or refund of each provider in each quarter of an hour, from the payments themselves.
-- A hold moves no money, so it counts when it is captured.
create or replace function tekil.read_provider_activity(since timestamptz, until timestamptz) returns setof tekil.provider_activity
    language plpgsql stable rows 100
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    result tekil.provider_activity; -- a column that a later release adds stays null
begin
    for result in
    select tekil.quarter_of(a.created_at), a.provider_id, min(a.created_at), max(a.created_at), bool_or(a.source = 'account')
      from (select p.created_at, p.provider_id, p.source from tekil.payment p
             where p.created_at >= since and p.created_at < until and p.status <> 'Failed'
               and (p.stage is null or not (select s.is_manual from tekil.staged_payment s where s.payment_id = p.operation_id))
            union all
            select o.created_at, o.provider_id, (select p.source from tekil.payment p where p.operation_id = o.payment_id)
              from tekil.payment_step o
             where o.kind = 'capture' and o.created_at >= since and o.created_at < until and o.status <> 'Failed'
            union all
            select r.created_at, r.provider_id, (select p.source from tekil.payment p where p.operation_id = r.operation_id)
              from tekil.refund r where r.created_at >= since and r.created_at < until and r.status <> 'Failed') a
     group by 1, 2
    loop
        return next result;
    end loop;
end
$$;
