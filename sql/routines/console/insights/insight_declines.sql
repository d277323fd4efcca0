-- needs: console/version console/insights/insight_reasons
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
revoke all on function console.insight_declines from public;
grant execute on function console.insight_declines to tekil_support, tekil_auditor, tekil_admin;
