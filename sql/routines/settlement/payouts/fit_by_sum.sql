-- needs: settlement/payouts/payout_pools console/reconciliation/banking_day settlement/payouts/payout_fit settlement/payouts/open_payout settlement/payouts/open_deposit settlement/payouts/names_in_deposit console/reconciliation/due_day
-- Deposits that are exactly the sum of some payouts of one pool, ranked by their claim: 1, the text names them and the day is the same;
-- 2, it names them within three business days; 3, it names nothing, and they are sums of that day; 4, only the amount and the approximate
-- day agree. A match needs claim 1 or 2, a single set for the deposit, and no other deposit with as good a claim. The rest is proposed.
create or replace function tekil.fit_by_sum(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_nestloop = off
    set enable_hashjoin = on
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    with days as materialized (
        select d.pays_on, console.banking_day(d.pays_on) as opens_on, console.due_day(console.banking_day(d.pays_on), 3) as until
          from (select distinct p.pays_on from tekil.open_payout p where p.payout_id = any (payout_ids) and not p.is_rest) d),
    expected as materialized (select * from tekil.open_payout p where p.payout_id = any (payout_ids) and not p.is_rest),
    -- In a pool of more than eight, sums are tried within each eight, and that of all.
    placed as (
        select p.*, g.pool, i.place::int - 1 as place
          from tekil.payout_pools(array(select e.payout_id from expected e)) with ordinality g (payouts, pool)
         cross join lateral unnest(g.payouts) with ordinality i (payout_id, place) join expected p using (payout_id)),
    sized as (select p.*, count(*) over (partition by p.pool, p.place / 8)::int as size from placed p),
    subsets as (
        select array_agg(p.payout_id order by p.payout_id) as payouts, sum(p.amount_minor)::bigint as total, p.currency, max(p.pays_on) as pays_on,
               p.merchant_no, bool_and(p.line_id is null) as are_sums, max(p.size) <= 4 or count(*) in (1, max(p.size)) as is_plain
          from sized p cross join lateral generate_series(1, (1 << p.size) - 1) m (mask)
         where (m.mask >> p.place % 8) & 1 = 1
         group by p.pool, p.merchant_no, p.currency, p.place / 8, m.mask
        union all
        select array_agg(p.payout_id order by p.payout_id), sum(p.amount_minor)::bigint, p.currency, max(p.pays_on), p.merchant_no,
               bool_and(p.line_id is null), true
          from placed p group by p.pool, p.merchant_no, p.currency having count(*) > 8),
    sets as materialized (select distinct on (s.payouts) s.* from subsets s order by s.payouts, s.is_plain desc),
    came as materialized (
        select y.pays_on, o.line_id, o.currency, o.amount_minor, o.came_on in (y.pays_on, y.opens_on) as is_on_day
          from days y
          cross join lateral (select * from tekil.open_deposit x where x.came_on between y.pays_on and y.until offset 0) o),
    -- Which deposits have a merchant number, or a payout's own reference, in their text.
    told as materialized (
        select distinct k.merchant_no, k.payout_id, x.line_id
          from (select distinct p.merchant_no as name, p.merchant_no, null::uuid as payout_id from expected p where p.merchant_no is not null
                union all select n.name, null, p.payout_id from expected p cross join lateral unnest(p.names) n (name)) k
          cross join lateral (select tekil.reference_words(k.name) as words offset 0) w
          cross join lateral (select o.line_id from tekil.deposit_word o where o.word = md5(w.words[1])::uuid offset 0) x
         where cardinality(w.words) = 1 or tekil.names_in_deposit(x.line_id, array[k.name])),
    fits as materialized (
        select s.payouts, d.line_id, c.claim, min(c.claim) over (partition by d.line_id) as least
          from sets s
          join came d on (d.pays_on, d.currency, d.amount_minor) = (s.pays_on, s.currency, s.total)
          cross join lateral (
              select case when (d.line_id, s.merchant_no) in (select t.line_id, t.merchant_no from told t where t.merchant_no is not null)
                               or cardinality(s.payouts) = 1
                                  and (d.line_id, s.payouts[1]) in (select t.line_id, t.payout_id from told t where t.payout_id is not null)
                          then case when d.is_on_day then 1 else 2 end
                          when s.are_sums and d.is_on_day and d.line_id not in (select t.line_id from told t) then 3
                          else 4 end as claim offset 0) c
         -- Among many payouts some sum is by chance that of a stranger's transfer.
         where c.claim < 3 or s.is_plain),
    best as (
        select f.payouts, f.line_id, f.claim, count(*) over (partition by f.line_id) as sets from fits f where f.claim = f.least),
    claimed as (
        select b.*, min(b.claim) over (partition by p.id) as least, count(*) over (partition by p.id, b.claim) as rivals
          from best b cross join lateral unnest(b.payouts) p (id)),
    weighed as (
        select c.payouts, c.line_id, c.claim, c.claim < 4 and c.sets = 1 and bool_and(c.claim = c.least and c.rivals = 1) as is_only
          from claimed c group by c.payouts, c.line_id, c.claim, c.sets)
    select w.payouts, array[w.line_id],
           case when w.claim = 4 or w.claim = 3 and w.is_only then 'R13' when w.is_only and cardinality(w.payouts) = 1 then 'R11' else 'R12' end,
           w.is_only and w.claim < 3
      from weighed w;
end
$$;
revoke all on function tekil.fit_by_sum(uuid[]) from public;
