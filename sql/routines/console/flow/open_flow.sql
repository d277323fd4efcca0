-- needs: console/version flow/open_flow_item overview/counted_payments inbox/waiting_item
-- What the boxes of the state machine hold now. 'unknown' is the rows of the Unknown page, by provider; 'pending' is the Unknown
-- operations that their provider is still working on, which that page omits. Open payments come from counters.
create function console.open_flow()
    returns table (node text, provider text, currency text, exponent int, operations bigint, amount_minor bigint, oldest_at timestamptz)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    select o.node, (select v.name from tekil.provider v where v.provider_id = o.provider_id), o.currency,
           (select c.exponent::int from tekil.currency c where c.code = o.currency), sum(o.operations)::bigint,
           least(sum(o.amount_minor), 9e18)::bigint, min(o.at)
      from (select case n.status when 'Processing' then 'processing' else 'held' end, null::bigint, n.currency, n.payments, n.amount_minor,
                   null::timestamptz
              from tekil.counted_payments n where n.status in ('Processing', 'AwaitingCustomer', 'Authorized')
            union all
            select i.path, null, i.currency, 1, i.amount_minor, null from tekil.open_flow_item i where i.kind <> 'payment'
            union all
            select 'unknown', w.provider_id, w.currency, 1, w.amount_minor, w.opened_at
              from tekil.waiting_item w where w.kind in ('payment', 'refund', 'withdrawal')
            union all
            select 'pending', null, null, count(distinct n.id), 0, null from tekil.pending_operation n where n.overdue_at > statement_timestamp())
           o (node, provider_id, currency, operations, amount_minor, at)
     group by o.node, o.provider_id, o.currency having sum(o.operations) > 0;
end
$$;
revoke all on function console.open_flow from public;
grant execute on function console.open_flow to tekil_support, tekil_auditor, tekil_admin;
