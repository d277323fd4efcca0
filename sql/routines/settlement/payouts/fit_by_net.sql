-- needs: settlement/payouts/payout_fit settlement/payouts/payout_pools settlement/payouts/payout_standing settlement/payouts/applied_trace settlement/payouts/open_deposit settlement/payouts/open_debit settlement/payouts/names_in_deposit console/reconciliation/due_day
-- Payouts that equal the net of one day's bank entries with their reference or merchant number, where the bank debits the commission
-- separately or pays closed days together. A debit also explains the excess of a payout whose gross deposit was matched first.
-- Of overlapping candidates the best one wins, and a tie matches nothing.
create or replace function tekil.fit_by_net(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_nestloop = off
    set enable_hashjoin = on
    set jit = off
as $$
begin
    return query
    with expected as materialized (
        select p.payout_id, p.provider_id, p.names, p.merchant_no, p.currency, p.pays_on, s.awaited_minor, s.parts, b.opens_on,
               case when p.merchant_no is not null then console.due_day(b.opens_on, 3) end as until
          from tekil.payout p join tekil.payout_standing s using (payout_id) cross join lateral console.banking_day(p.pays_on) b (opens_on)
         where p.payout_id = any (payout_ids) and not s.has_failed and s.awaited_minor <> 0
           and (s.parts = 0 or s.awaited_minor < 0 and p.written_off_minor = 0)),
    names as materialized (
        select p.payout_id, p.currency, n.name, n.is_reference, p.pays_on - case when n.is_reference then 3 else 0 end as first_on,
               case when n.is_reference then p.pays_on + 90 else p.until end as last_on
          from expected p
         cross join lateral (select p.merchant_no, false union all select unnest(p.names), true
                             union all select t.trace, true from tekil.applied_trace t
                                        where t.provider_id = p.provider_id and t.reference = any (p.names)) n (name, is_reference)
         where n.name is not null),
    -- Each name is looked up once, because many payouts share a merchant number.
    entries as materialized (
        select n.name, n.is_reference, d.*
          from (select k.name, k.is_reference, min(k.first_on) as first_on, max(k.last_on) as last_on from names k group by 1, 2) n
         cross join lateral (select tekil.reference_words(n.name) as words offset 0) w
         cross join lateral (select o.line_id from tekil.deposit_word o where o.word = md5(w.words[1])::uuid offset 0) x
         cross join lateral (select * from (select * from tekil.open_deposit union all select * from tekil.open_debit) o
                              where o.line_id = x.line_id offset 0) d
         where d.came_on between n.first_on and n.last_on and (not n.is_reference or length(array_to_string(w.words, '')) >= 6)
           and (cardinality(w.words) = 1 or tekil.names_in_deposit(d.line_id, array[n.name]))),
    named as materialized (
        select n.payout_id, e.line_id, e.amount_minor, e.came_on, bool_or(n.is_reference) as is_reference
          from names n join entries e using (name, is_reference, currency) where e.came_on between n.first_on and n.last_on
         group by 1, 2, 3, 4),
    pools as materialized (
        select g.payouts, sum(p.awaited_minor) as total, min(p.pays_on) as first_on, max(p.pays_on) as last_on, min(p.opens_on) as opens_on
          from (select tekil.payout_pools(array(select e.payout_id from expected e where e.parts = 0))
                union select array[e.payout_id] from expected e) g (payouts)
         cross join lateral unnest(g.payouts) i (payout_id) join expected p using (payout_id) group by g.payouts),
    listed as materialized (
        select g.*, k.by_reference, n.payout_id, n.line_id, n.amount_minor, n.came_on,
               row_number() over (partition by g.payouts, k.by_reference, n.line_id) as nth
          from pools g cross join lateral unnest(g.payouts) i (payout_id) join named n using (payout_id)
          join (values (true), (false)) k (by_reference) on n.is_reference or not k.by_reference),
    candidates as materialized (
        select l.payouts, array_agg(distinct l.line_id order by l.line_id) as entries,
               min(l.amount_minor) < 0 or l.first_on < l.opens_on as is_net,
               rank() over (order by l.by_reference desc, l.came_on not in (l.last_on, l.opens_on), count(distinct l.line_id)) as rank
          from listed l group by l.payouts, l.total, l.first_on, l.last_on, l.opens_on, l.by_reference, l.came_on
        having sum(l.amount_minor) filter (where l.nth = 1) = l.total and count(distinct l.payout_id) = cardinality(l.payouts)),
    claims as (
        select c.*, count(*) over (partition by m.member order by c.rank) as rivals
          from candidates c cross join lateral unnest(c.payouts::text[] || c.entries::text[]) m (member))
    select c.payouts, c.entries, case cardinality(c.payouts) when 1 then 'R11' else 'R12' end, true
      from claims c where c.is_net group by c.payouts, c.entries, c.rank having max(c.rivals) = 1;
end
$$;
revoke all on function tekil.fit_by_net from public;
