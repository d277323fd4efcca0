-- needs: console/version segments/few_with_prefix payments/payment_by_key
-- Disjoint periods [since, until), in the list's order, that hold every payment that can pass a filter. console.payment_spans narrows each.
-- `hints` describes the filter, and sql/console/payments/list.sql has its members. Leaving one out only makes the periods wider.
-- The column `narrow_by` repeats it for a period that has segments.
create function console.payment_windows(hints jsonb) returns table (since timestamptz, until timestamptz, narrow_by jsonb)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set jit = off
as $$
declare
    tick constant interval := interval '1 microsecond';
    first constant timestamptz := coalesce(
        timestamptz 'epoch' + tick * greatest((hints ->> 'created_from')::bigint, (hints ->> 'cursor_from')::bigint), '-infinity');
    last constant timestamptz := coalesce(
        timestamptz 'epoch' + tick * least((hints ->> 'created_before')::bigint, (hints ->> 'cursor_to')::bigint + 1), 'infinity');
    is_newest_first constant boolean := hints ? 'newest_first';
    times timestamptz[];
begin
    if hints ? 'own_index' or hints - '{created_from,created_before,cursor_from,cursor_to,newest_first}'::text[] = '{}' then
        return query values (first, last, null::jsonb);
        return;
    end if;
    if hints ? 'invoice_prefix' then
        times := tekil.few_with_prefix('invoice', hints ->> 'invoice_prefix');
    end if;
    if times is null and hints ? 'key_prefix' then
        times := tekil.few_with_prefix('key', hints ->> 'key_prefix');
    end if;
    if times is null and hints ? 'word' then
        times := tekil.few_with_prefix('invoice', hints ->> 'word_prefix');
        if times is not null then
            times := times || array(select p.created_at from tekil.payment_by_key p where p.idempotency_key = hints ->> 'word');
        end if;
    end if;
    if times is not null then
        return query select t, t + tick, null::jsonb from unnest(times) t where t >= first and t < last
                      group by t order by case when is_newest_first then t end desc, t;
        return;
    end if;

    return query
    with summarized as (
        select min(g.since) as since, max(g.until) as until
          from (select x.since, x.until, row_number() over (order by x.since desc) / 16 as part from tekil.payment_segment x) g group by g.part)
    select greatest(w.since, first), least(w.until, last), w.narrow_by
      from (select s.since, s.until, hints from summarized s
            union all
            select '-infinity', coalesce(min(s.since), 'infinity'), null from summarized s
            union all
            select max(s.until), 'infinity', null from summarized s having count(*) > 0) w (since, until, narrow_by)
     where greatest(w.since, first) < least(w.until, last)
     order by case when is_newest_first then w.since end desc, w.since;
end
$$;
revoke all on function console.payment_windows from public;
grant execute on function console.payment_windows to tekil_support, tekil_auditor, tekil_admin;
