-- needs: console/version insights/insight_spans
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
revoke all on function console.insight_reasons from public;
grant execute on function console.insight_reasons to tekil_support, tekil_auditor, tekil_admin;
