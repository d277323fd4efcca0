-- needs: console/reconciliation/banking_day settlement/payouts/payout_fit settlement/payouts/open_payout settlement/payouts/open_deposit settlement/payouts/reference_words settlement/payouts/names_in_deposit console/reconciliation/due_day
-- Deposits whose text names payouts by a reference that is long enough to be no chance. Of the same money, one is the other.
-- Else one deposit may be several payouts, or several deposits one payout. What is missing then may still come: it is a case
-- once the third business day is over, and what comes later joins it, up to what is missing. Other money by a name that several
-- payouts of about those days share is only proposed.
create or replace function tekil.fit_by_name(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_hashjoin = on
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    with expected as materialized (select * from tekil.open_payout p where p.payout_id = any (payout_ids)),
    names as materialized (
        select p.payout_id, n.name, w.words
          from expected p cross join lateral unnest(p.names) n (name)
          cross join lateral (select tekil.reference_words(n.name) as words offset 0) w
         where length(array_to_string(w.words, '')) >= 6),
    shared as materialized (
        select w.words
          from tekil.payout p cross join lateral unnest(p.names) n (name)
          cross join lateral (select tekil.reference_words(n.name) as words offset 0) w
         where p.pays_on between (select min(e.pays_on) from expected e) - 7 and (select max(e.pays_on) from expected e) + 7
         group by w.words having count(distinct p.payout_id) > 1),
    named as materialized (
        select p.payout_id, d.line_id, p.amount_minor = d.amount_minor as is_equal, abs(d.came_on - p.pays_on) as apart, p.is_rest,
               p.amount_minor as paid, d.amount_minor as came, console.due_day(console.banking_day(p.pays_on), 3) < current_date as is_late,
               bool_or(n.words not in (select s.words from shared s)) as is_own
          from expected p
          join names n on n.payout_id = p.payout_id
          cross join lateral (select o.line_id from tekil.deposit_word o where o.word = md5(n.words[1])::uuid offset 0) x
          cross join lateral (select * from tekil.open_deposit o
                               where o.line_id = x.line_id and o.currency = p.currency
                                 and o.came_on between p.pays_on - 3 and p.pays_on + 90 offset 0) d
         where tekil.names_in_deposit(d.line_id, array[n.name]) and (not p.is_rest or d.amount_minor <= p.amount_minor)
         group by p.payout_id, d.line_id, p.amount_minor, d.amount_minor, d.came_on, p.pays_on, p.is_rest),
    ranked as (
        select n.*, row_number() over (partition by n.payout_id order by n.apart, n.line_id) as of_payout,
               row_number() over (partition by n.line_id order by n.apart, n.payout_id) as of_deposit
          from named n where n.is_equal),
    equal as (select r.payout_id, r.line_id from ranked r where r.of_payout = 1 and r.of_deposit = 1),
    rest as materialized (
        select n.*, count(*) over (partition by n.payout_id) as deposits, count(*) over (partition by n.line_id) as payouts
          from named n
         where n.payout_id not in (select r.payout_id from ranked r) and n.line_id not in (select r.line_id from ranked r)),
    joined as materialized (
        select array_agg(r.payout_id order by r.payout_id) as payouts, array[r.line_id] as deposits
          from rest r group by r.line_id
        having max(r.deposits) = 1 and (sum(r.paid) = max(r.came) or bool_and(r.is_late and r.is_own))
        union all
        select array[r.payout_id], array_agg(r.line_id order by r.line_id)
          from rest r group by r.payout_id
        having max(r.payouts) = 1 and count(*) > 1 and (sum(r.came) = max(r.paid) or bool_and(r.is_late and r.is_own)))
    select array[e.payout_id], array[e.line_id], 'R11', true from equal e
    union all select j.payouts, j.deposits, 'R11', true from joined j
    union all
    select array[r.payout_id], array[r.line_id], 'R11', false
      from rest r
     where r.is_late and not r.is_own and not r.is_rest
       and not exists (select from joined j where r.line_id = any (j.deposits) or r.payout_id = any (j.payouts));
end
$$;
revoke all on function tekil.fit_by_name(uuid[]) from public;
