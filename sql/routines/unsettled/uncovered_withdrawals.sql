-- needs: unsettled/pays_merchant unsettled/withdrawal_limit
-- Those of these accepted withdrawals that no longer fit their merchant's limit, because a chargeback, a refund, a case
-- or a reserve has lowered it since. Their reservations count already, so a negative limit is what is missing.
-- The newest withdrawals give way first, until the others fit.
create or replace function tekil.uncovered_withdrawals(ids uuid[]) returns uuid[]
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return array(
        with waiting as materialized (
            select w.withdrawal_id, w.merchant_id, w.currency,
                   not tekil.pays_merchant(w.provider_id, w.merchant_id) as operator_pays,
                   sum(w.amount_minor) over (partition by w.merchant_id, w.currency order by w.created_at desc, w.withdrawal_id)
                       - w.amount_minor as newer_minor
              from unnest(ids) i (id)
             cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = i.id offset 0) w
              join tekil.merchant m using (merchant_id)
             where m.withdraws_settled_only and w.completed_at is null),
        shortfall as materialized (
            select g.*, -tekil.withdrawal_limit(g.merchant_id, g.currency, g.operator_pays, 0) as missing_minor
              from (select distinct merchant_id, currency, operator_pays from waiting) g)
        select w.withdrawal_id from waiting w join shortfall s using (merchant_id, currency, operator_pays)
         where s.missing_minor > w.newer_minor);
end
$$;
revoke all on function tekil.uncovered_withdrawals from public;
grant execute on function tekil.uncovered_withdrawals to tekil_engine;
