-- needs: settlement/withdrawals/is_withdrawal
-- How much of the money that arrived for a payout came from token payments. Where the payout also has payments from accounts,
-- the token payments bear a shortfall or a surplus, because its write-off posts against the clearing account too.
create or replace function tekil.payout_share(payout tekil.payout) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select case when coalesce(a.arrived_minor, 0) = 0 or tekil.is_withdrawal(payout) then 0
                when k.funds = 'token' or (select c.is_whole from tekil.clearing_payout c where c.payout_id = (payout).payout_id) then a.arrived_minor
                when t.net_minor > 0 and a.arrived_minor > 0 then greatest(0, a.arrived_minor - greatest((payout).amount_minor - t.net_minor, 0))
                else coalesce(t.net_minor, 0) end::bigint
      from tekil.provider v
      join tekil.provider_kind k on k.kind = v.kind
     cross join (select sum(x.arrived_minor) as arrived_minor from tekil.payout_arrival x where x.payout_id = (payout).payout_id) a
     cross join (select sum(c.net_minor) as net_minor from tekil.clearing_line c where c.payout_id = (payout).payout_id) t
     where v.provider_id = (payout).provider_id
$$;
revoke all on function tekil.payout_share(tekil.payout) from public;
grant execute on function tekil.payout_share(tekil.payout) to tekil_engine;
