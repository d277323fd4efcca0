-- needs: insights/insight_widths insights/provider_response insights/disputed_payment records/outcome_source
-- Adds the payments created in [since, until) to the rollups, and applies the logged changes `changes`. Returns the number of
-- payments added. It is one statement, so the changes that it discards are exactly those that its payments already show.
create or replace function tekil.add_insights(since timestamptz, until timestamptz, changes bigint[]) returns bigint
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    added bigint;
begin
    with discarded as (
        delete from tekil.insight_change c where c.created_at >= since and c.created_at < until),
    applied as (
        delete from tekil.insight_change c where c.change_id = any (changes) returning c.*),
    item as materialized (
        select 1 as sign, true as is_new, p.operation_id, p.created_at, p.merchant_id, p.provider_id, p.currency, p.status, p.stage,
               coalesce(p.decline_code, p.failure_code) as code, coalesce(p.captured_minor, p.amount_minor) as charged_minor,
               p.refunded_minor, p.completed_at
          from tekil.payment p where p.created_at >= since and p.created_at < until
         union all
        select c.sign, false, c.operation_id, c.created_at, c.merchant_id, c.provider_id, c.currency, c.status, c.stage, c.code,
               c.charged_minor, c.refunded_minor, c.completed_at
          from applied c),
    marked as (
        insert into tekil.insight_disputed (operation_id)
        select i.operation_id from item i
         where (i.is_new or i.sign = 0) and exists (select from tekil.disputed_payment d where d.operation_id = i.operation_id offset 0)
        on conflict do nothing
        returning operation_id),
    unmarked as (
        delete from tekil.insight_disputed m
         where m.operation_id = any (array(select i.operation_id from item i where i.sign = 0))
           and not exists (select from tekil.disputed_payment d where d.operation_id = m.operation_id)
        returning m.operation_id),
    fact as materialized (
        select floor(date_part('epoch', i.created_at) / 900)::bigint * 900 as quarter, i.merchant_id, i.provider_id, i.currency, i.sign,
               0 as disputed, case when i.status = 'Failed' and i.stage = 'Canceled' then i.stage
                                   when i.completed_at is null then coalesce(i.stage, i.status) else i.status end as outcome,
               case i.code when 'not_charged' then concat_ws('/', i.code, tekil.outcome_source(i.operation_id)) else i.code end as code,
               i.charged_minor, i.refunded_minor, r.ms, r.is_slow,
               i.stage is not null and i.completed_at is not null
                   and exists (select from tekil.staged_payment s where s.payment_id = i.operation_id and s.return_url is not null offset 0)
                   as is_ended_checkout
          from item i
          left join lateral (select r.ms, r.is_slow from tekil.provider_response r
                              where r.operation_id = i.operation_id and r.ended_at <= i.completed_at order by r.attempt limit 1) r on true
         where i.sign <> 0
         union all
        select floor(date_part('epoch', p.created_at) / 900)::bigint * 900, p.merchant_id, p.provider_id, p.currency, 0, m.sign,
               null, null, 0, 0, null, null, false
          from (select k.operation_id, 1 as sign from marked k union all select k.operation_id, -1 from unmarked k) m,
               lateral (select * from tekil.payment x where x.operation_id = m.operation_id offset 0) p),
    figures as (
        insert into tekil.insight_rollup as r
        select w.width, f.quarter / w.width * w.width, f.merchant_id, f.provider_id, f.currency, sum(f.sign),
               coalesce(sum(f.sign) filter (where f.outcome = 'Completed'), 0),
               coalesce(sum(f.sign) filter (where f.outcome = 'Failed'), 0),
               coalesce(sum(f.sign) filter (where f.outcome = 'Unknown'), 0),
               coalesce(sum(f.sign) filter (where f.refunded_minor > 0), 0), sum(f.disputed),
               coalesce(sum(f.sign) filter (where f.is_ended_checkout), 0),
               coalesce(sum(f.sign) filter (where f.is_ended_checkout and f.outcome = 'Completed'), 0),
               coalesce(sum(f.sign) filter (where f.ms is not null), 0), coalesce(sum(f.sign) filter (where f.is_slow), 0),
               coalesce(sum(f.sign * f.ms), 0), coalesce(sum(f.sign * f.charged_minor) filter (where f.outcome = 'Completed'), 0),
               sum(f.sign * f.refunded_minor)
          from fact f, unnest(tekil.insight_widths()) w (width)
         group by 1, 2, 3, 4, 5
        on conflict on constraint insight_rollup_pkey do update
           set payments = r.payments + excluded.payments, completed = r.completed + excluded.completed,
               failed = r.failed + excluded.failed, unknown = r.unknown + excluded.unknown, refunded = r.refunded + excluded.refunded,
               disputed = r.disputed + excluded.disputed, checkouts_ended = r.checkouts_ended + excluded.checkouts_ended,
               checkouts_completed = r.checkouts_completed + excluded.checkouts_completed, responses = r.responses + excluded.responses,
               slow_responses = r.slow_responses + excluded.slow_responses, response_ms = r.response_ms + excluded.response_ms,
               volume_minor = r.volume_minor + excluded.volume_minor, refunded_minor = r.refunded_minor + excluded.refunded_minor),
    declines as (
        insert into tekil.insight_decline as d
        select w.width, f.quarter / w.width * w.width, f.merchant_id, f.provider_id, f.currency, f.code, sum(f.sign)
          from fact f, unnest(tekil.insight_widths()) w (width)
         where f.outcome = 'Failed'
         group by 1, 2, 3, 4, 5, 6
        on conflict on constraint insight_decline_pkey do update set payments = d.payments + excluded.payments)
    select count(*) into added from item i where i.is_new;
    return added;
end
$$;
revoke all on function tekil.add_insights from public;
