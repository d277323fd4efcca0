-- needs: console/reconciliation/banking_day settlement/payouts/payout_fit settlement/payouts/awaited_payout settlement/payouts/open_debit settlement/payouts/names_in_deposit console/reconciliation/due_day
-- Bank debits of exactly the amount that a negative or a returned payout awaits. One is sure if its text has the payout's reference, or the
-- merchant number within three business days, and the two are each other's nearest. The amount alone is only proposed.
create or replace function tekil.fit_debits(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    with pairs as materialized (
        select p.payout_id, d.line_id, abs(d.came_on - p.pays_on) as apart,
               tekil.names_in_deposit(d.line_id, p.names)
                   or d.came_on between p.pays_on and console.due_day(console.banking_day(p.pays_on), 3)
                      and tekil.names_in_deposit(d.line_id, array[p.merchant_no]) as is_named
          from tekil.awaited_payout p
         cross join lateral (select * from tekil.open_debit o
                              where o.currency = p.currency and o.amount_minor = p.amount_minor
                                and o.came_on between p.pays_on - 3 and p.pays_on + 90 offset 0) d
         where p.payout_id = any (payout_ids) and p.amount_minor < 0),
    ranked as (
        select x.*, x.is_named and row_number() over (partition by x.payout_id order by x.is_named desc, x.apart, x.line_id) = 1
                               and row_number() over (partition by x.line_id order by x.is_named desc, x.apart, x.payout_id) = 1 as is_sure
          from pairs x)
    select array[r.payout_id], array[r.line_id], case when r.is_sure then 'R11' else 'R13' end, r.is_sure
      from ranked r where r.is_sure or r.apart <= 14;
end
$$;
revoke all on function tekil.fit_debits(uuid[]) from public;
