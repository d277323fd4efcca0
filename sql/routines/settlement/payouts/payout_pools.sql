-- needs: console/reconciliation/banking_day
-- The groups of one merchant number's payouts that a bank may pay together: those of a value date, of a run of closed days, or of those
-- and the next business day. Groups of several days are also formed by card scheme.
create or replace function tekil.payout_pools(payout_ids uuid[]) returns setof uuid[]
    language sql stable rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    select distinct array_agg(p.payout_id order by p.payout_id)
      from tekil.payout p cross join lateral console.banking_day(p.pays_on) b (day)
     where p.payout_id = any (payout_ids)
     group by p.provider_id, p.merchant_no, p.currency, b.day, grouping sets (p.pays_on, cube (p.pays_on < b.day, p.card_scheme))
    having grouping(p.pays_on) = 0 or min(p.pays_on) < max(p.pays_on)
$$;
revoke all on function tekil.payout_pools from public;
