-- needs: settlement/payouts/fit_by_net console/reconciliation/banking_day settlement/files/settlement_count settlement/payouts/fit_by_name settlement/payouts/fit_by_day settlement/payouts/fit_by_sum settlement/payouts/fit_debits settlement/payouts/book_arrivals settlement/payouts/follow_payouts settlement/payouts/missing_payouts settlement/payouts/open_payout_cases console/reconciliation/due_day
-- Looks on bank accounts for the payouts that are due to be looked for, by the rules in their order, in one transaction.
-- What only may be the same is proposed. What has not come three business days later is a case: of a part at once, of the whole where
-- statements say so. Returns what it came to, in numbers.
create or replace function tekil.settle_payouts(instance uuid, most int) returns setof tekil.settlement_count
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    made_by constant text := 'engine ' || instance;
    left_over uuid[];
    begun uuid[];
    fits tekil.payout_fit[];
    doubtful tekil.payout_fit[] := '{}';
    outcomes text[] := '{}';
begin
    -- With each that is due come all that are still expected about its day: which of them a deposit is can only be told
    -- among all. Another engine waits, and finds what is left.
    with due as materialized (
        select distinct d.currency, d.pays_on
          from (select p.currency, p.pays_on from tekil.payout p join tekil.settlement_file f on f.file_id = p.file_id
                 where p.next_at <= moment and f.consequences <> 'held'
                 order by p.pays_on, p.merchant_no, p.payout_id limit most) d)
    select coalesce(array_agg(t.payout_id), '{}') into left_over
      from (select p.payout_id from tekil.payout p join tekil.settlement_file f on f.file_id = p.file_id
             where p.next_at is not null and f.consequences <> 'held'
               and exists (select from due d where d.currency = p.currency and d.pays_on between p.pays_on - 7 and p.pays_on + 7)
             order by p.payout_id for no key update of p) t;
    -- Step 0 precedes the match by name, which would take a gross deposit for an overpayment.
    for step in 0 .. 5 loop
        loop
            exit when cardinality(left_over) = 0;
            fits := case step when 0 then array(select f from tekil.fit_by_net(array(
                                  select p.payout_id from tekil.payout p where p.payout_id = any (left_over) and p.names <> '{}')) f
                                   where exists (select from tekil.deposit d where d.line_id = any (f.deposits) and d.amount_minor < 0))
                              when 1 then array(select f from tekil.fit_by_name(left_over) f)
                              when 2 then array(select f from tekil.fit_by_day(left_over) f)
                              when 3 then array(select f from tekil.fit_by_sum(left_over) f)
                              when 4 then array(select f from tekil.fit_debits(left_over) f)
                              else array(select f from tekil.fit_by_net(left_over) f) end;
            -- What people have refused stays refused.
            fits := array(select f from unnest(fits) f
                           where not exists (select from tekil.settlement_proposal r
                                              where r.line_id = any (f.deposits) and r.payouts && f.payouts and r.outcome = 'refused'));
            exit when not exists (select from unnest(fits) f where f.is_sure);
            outcomes := outcomes || tekil.book_arrivals(array(select f from unnest(fits) f where f.is_sure), made_by, instance);
            left_over := array(select p.payout_id from tekil.payout p where p.payout_id = any (left_over) and p.next_at is not null);
        end loop;
        doubtful := doubtful || fits;
    end loop;
    if cardinality(left_over) > 0 then
        insert into tekil.settlement_proposal (rule, line_id, payouts, at)
        select f.rule, f.deposits[1], f.payouts, moment
          from (select x.*, row_number() over (partition by x.deposits order by cardinality(x.payouts), x.payouts) as place
                  from unnest(doubtful) x
                 where x.payouts <@ left_over
                   and (exists (select from tekil.open_deposit d where d.line_id = x.deposits[1])
                        or exists (select from tekil.open_debit d where d.line_id = x.deposits[1]))) f
         where f.place <= 5 order by f.deposits, f.place
        on conflict do nothing;
        begun := array(select s.payout_id from tekil.payout_standing s where s.payout_id = any (left_over) and s.outcome <> 'payout_not_arrived');
        perform tekil.follow_payouts(begun);
        outcomes := outcomes || tekil.open_payout_cases(tekil.missing_payouts(left_over) || array(
            select s.payout_id from tekil.payout_standing s join tekil.payout p on p.payout_id = s.payout_id
             where s.payout_id = any (begun) and s.missing_minor <> 0
               and not exists (select from tekil.reconciliation_case c
                                where c.kind = s.outcome and c.subject = s.payout_id and c.state = 'open')
               and (s.missing_minor < 0 or console.due_day(console.banking_day(p.pays_on), 3) < current_date)), instance);
        -- A statement's import lets them be looked for at once.
        update tekil.payout p set next_at = moment + greatest(interval '10 minutes', (current_date - p.pays_on) * interval '15 minutes')
         where p.payout_id = any (left_over) and p.payout_id <> all (begun);
    end if;
    return query select 'consequence', o.outcome, count(*) from unnest(outcomes) o (outcome) group by o.outcome;
end
$$;
revoke all on function tekil.settle_payouts(uuid, int) from public;
grant execute on function tekil.settle_payouts(uuid, int) to tekil_engine;
