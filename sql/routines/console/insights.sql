-- The figures of the Insights page.

-- The figures of the payments created in each period [froms[slot], untils[slot]), in Unix seconds, for each currency.
-- `breakdown` is merchant, provider or empty; an empty `only_…` means all. A sum beyond 64 bits is null.
create function console.insights(froms bigint[], untils bigint[], breakdown text, only_merchant text, only_provider text, only_currency text)
    returns table (slot int, subject text, currency text, exponent int, payments bigint, completed bigint, failed bigint, unknown bigint,
        refunded bigint, disputed bigint, checkouts_ended bigint, checkouts_completed bigint, responses bigint, slow_responses bigint,
        response_ms bigint, volume_minor bigint, refunded_minor bigint)
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select t.slot, coalesce(m.name, v.name, ''), t.currency, c.exponent::int, t.payments, t.completed, t.failed, t.unknown, t.refunded,
           t.disputed, t.checkouts_ended, t.checkouts_completed, t.responses, t.slow_responses, t.response_ms,
           case when t.volume_minor <= 9223372036854775807 then t.volume_minor::bigint end,
           case when t.refunded_minor <= 9223372036854775807 then t.refunded_minor::bigint end
      from (select s.slot, case breakdown when 'merchant' then r.merchant_id when 'provider' then r.provider_id end as subject_id, r.currency,
                   sum(r.payments)::bigint as payments, sum(r.completed)::bigint as completed, sum(r.failed)::bigint as failed,
                   sum(r.unknown)::bigint as unknown, sum(r.refunded)::bigint as refunded, sum(r.disputed)::bigint as disputed,
                   sum(r.checkouts_ended)::bigint as checkouts_ended, sum(r.checkouts_completed)::bigint as checkouts_completed,
                   sum(r.responses)::bigint as responses, sum(r.slow_responses)::bigint as slow_responses,
                   sum(r.response_ms)::bigint as response_ms, sum(r.volume_minor) as volume_minor, sum(r.refunded_minor) as refunded_minor
              from tekil.insight_spans(froms, untils) s,
                   lateral (select * from tekil.insight_rollup x
                             where x.width = s.width and x.bucket >= s.first_bucket and x.bucket < s.until_bucket
                               and (only_merchant = '' or x.merchant_id = (select n.merchant_id from tekil.merchant n where n.name = only_merchant))
                               and (only_provider = '' or x.provider_id = (select n.provider_id from tekil.provider n where n.name = only_provider))
                               and only_currency in ('', x.currency) offset 0) r
             group by 1, 2, 3) t
      join tekil.currency c on c.code = t.currency
      left join tekil.merchant m on breakdown = 'merchant' and m.merchant_id = t.subject_id
      left join tekil.provider v on breakdown = 'provider' and v.provider_id = t.subject_id
     where t.payments > 0
$$;
grant execute on function console.insights to tekil_support, tekil_auditor, tekil_admin;

-- The payments that have a dispute, for the filter `disputed:`.
create view console.disputed_payment as
select d.operation_id from tekil.disputed_payment d;
grant select on console.disputed_payment to tekil_support, tekil_auditor, tekil_admin;

-- The Failed payments of each period by their decline or failure code. The arguments are those of console.insights.
create function console.insight_declines(froms bigint[], untils bigint[], only_merchant text, only_provider text, only_currency text)
    returns table (slot int, code text, payments bigint)
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select r.slot, case when r.code like 'not\_charged/%' then 'not_charged' else r.code end, sum(r.payments)::bigint
      from console.insight_reasons(froms, untils, only_merchant, only_provider, only_currency) r
     group by 1, 2
$$;
grant execute on function console.insight_declines to tekil_support, tekil_auditor, tekil_admin;

-- The rollups hold the payments created from counted_from_us, which is null once the backfill is complete, to counted_until_us,
-- which is null until an engine has begun.
create view console.insight_progress as
select case when isfinite(s.counted_from) then (extract(epoch from s.counted_from) * 1000000)::bigint end as counted_from_us,
       (extract(epoch from s.counted_until) * 1000000)::bigint as counted_until_us,
       case when isfinite(s.counted_from) then least(99, 100 * s.payments / (select greatest(sum(c.payments), 1) from tekil.counted_payments c))
       end::bigint as backfill_percent
  from tekil.insight_progress s;
grant select on console.insight_progress to tekil_support, tekil_auditor, tekil_admin;

-- The Failed payments of each period by their decline or failure code. The arguments are those of console.insights.
-- The code not_charged is followed by its source, as in not_charged/settlement, unless a release before 0.4.0 counted the payment.
create function console.insight_reasons(froms bigint[], untils bigint[], only_merchant text, only_provider text, only_currency text)
    returns table (slot int, code text, payments bigint)
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select s.slot, r.code, sum(r.payments)::bigint
      from tekil.insight_spans(froms, untils) s,
           lateral (select x.code, x.payments from tekil.insight_decline x
                     where x.width = s.width and x.bucket >= s.first_bucket and x.bucket < s.until_bucket
                       and (only_merchant = '' or x.merchant_id = (select n.merchant_id from tekil.merchant n where n.name = only_merchant))
                       and (only_provider = '' or x.provider_id = (select n.provider_id from tekil.provider n where n.name = only_provider))
                       and only_currency in ('', x.currency) offset 0) r
     group by 1, 2
    having sum(r.payments) > 0
$$;
grant execute on function console.insight_reasons to tekil_support, tekil_auditor, tekil_admin;

-- The providers' response times, for the filter `latency:`.
create view console.provider_response as
select r.operation_id, r.attempt, (extract(epoch from r.ended_at) * 1000000)::bigint as ended_us, r.ms, r.is_slow
  from tekil.provider_response r;
grant select on console.provider_response to tekil_support, tekil_auditor, tekil_admin;
