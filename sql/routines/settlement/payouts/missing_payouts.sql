-- needs: console/reconciliation/banking_day settlement/payouts/awaited_payout settlement/payouts/statement_cover console/reconciliation/due_day
-- Which of these payouts have not arrived, by what statements say: those of every account to which this provider's payouts of that currency
-- have come (the latest twenty: accounts change), or of the only account there is, tell of its day, and go on without a gap beyond the
-- third business day.
create or replace function tekil.missing_payouts(payout_ids uuid[]) returns uuid[]
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    late constant uuid[] := array(
        select p.payout_id
          from tekil.awaited_payout p
          join tekil.payout_standing s on s.payout_id = p.payout_id and s.missing_minor <> 0
         where p.payout_id = any (payout_ids) and not p.is_rest and p.pays_on < current_date - 3
           and not exists (select from tekil.reconciliation_case c
                            where c.kind = 'payout_not_arrived' and c.subject = p.payout_id and c.state = 'open'));
begin
    if cardinality(late) = 0 then
        return late;
    end if;
    return array(
        with days as materialized (
            select d.pays_on, console.due_day(console.banking_day(d.pays_on), 3) as until
              from (select distinct p.pays_on from tekil.payout p where p.payout_id = any (late)) d),
        cover as materialized (select * from tekil.statement_cover((select min(d.pays_on) from days d))),
        paid as materialized (
            select p.provider_id, p.currency, min(p.pays_on) as since from tekil.payout p where p.payout_id = any (late) group by 1, 2),
        known as materialized (
            select distinct y.provider_id, y.currency, d.account
              from paid y
             cross join lateral (select o.payout_id from tekil.payout o
                                  where o.provider_id = y.provider_id and o.currency = y.currency and o.pays_on > y.since - 180
                                    and exists (select from tekil.payout_arrival x where x.payout_id = o.payout_id)
                                  order by o.pays_on desc, o.payout_id desc limit 20) o
              join tekil.payout_arrival a on a.payout_id = o.payout_id
              join tekil.deposit_arrival e on e.arrival_id = a.arrival_id
              join tekil.deposit d on d.line_id = e.line_id),
        accounts as (
            select k.provider_id, k.currency, k.account from known k
            union all
            select y.provider_id, y.currency, min(s.account)
              from paid y join tekil.statement_span s on s.currency = y.currency
             where not exists (select from known k where k.provider_id = y.provider_id and k.currency = y.currency)
             group by y.provider_id, y.currency having min(s.account) = max(s.account))
        select p.payout_id
          from tekil.payout p
          join days d on d.pays_on = p.pays_on
          join accounts a on a.provider_id = p.provider_id and a.currency = p.currency
          left join cover c on c.account = a.account and c.currency = a.currency and c.first_on <= p.pays_on and c.last_on > d.until
         where p.payout_id = any (late)
         group by p.payout_id having bool_and(c.account is not null)
         order by p.payout_id);
end
$$;
revoke all on function tekil.missing_payouts(uuid[]) from public;
