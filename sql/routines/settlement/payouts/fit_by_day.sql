-- needs: settlement/payouts/payout_fit settlement/payouts/open_payout settlement/payouts/open_deposit settlement/payouts/reference_words settlement/payouts/names_in_deposit
-- Deposits of one day that name a merchant number, and are together what that number is paid on that day.
create or replace function tekil.fit_by_day(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    with paid as materialized (
        select p.merchant_no, p.currency, p.pays_on, array_agg(p.payout_id order by p.payout_id) as payouts,
               sum(p.amount_minor) as total
          from tekil.open_payout p
         where p.payout_id = any (payout_ids) and not p.is_rest and p.merchant_no is not null
         group by p.provider_id, p.merchant_no, p.currency, p.pays_on),
    named as (
        -- A deposit that names two of these numbers is neither's.
        select p.payouts, p.total, d.line_id, d.amount_minor, count(*) over (partition by d.line_id) as numbers
          from paid p
          cross join lateral (select tekil.reference_words(p.merchant_no) as words offset 0) w
          cross join lateral (select o.line_id from tekil.deposit_word o where o.word = md5(w.words[1])::uuid offset 0) x
          cross join lateral (select * from tekil.open_deposit o
                               where o.line_id = x.line_id and o.currency = p.currency and o.came_on = p.pays_on offset 0) d
         where tekil.names_in_deposit(d.line_id, array[p.merchant_no]))
    select n.payouts, array_agg(n.line_id order by n.line_id),
           case when cardinality(n.payouts) = 1 and count(*) = 1 then 'R11' else 'R12' end, true
      from named n where n.numbers = 1
     group by n.payouts, n.total having sum(n.amount_minor) = n.total;
end
$$;
revoke all on function tekil.fit_by_day(uuid[]) from public;
