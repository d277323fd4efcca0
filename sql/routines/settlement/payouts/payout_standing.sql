-- How each payout stands: the parts that have come of it, the last one's arrival; what may still come, whatever was written off; and
-- what is missing by the books. The outcome is a kind of case, or payout_arrived. Nothing is owed on a payout that has failed.
-- awaits_debit: the bank account should pay, for a negative payout or for one that failed after it arrived.
create or replace view tekil.payout_standing as
    select p.payout_id, a.parts, a.arrived_minor, a.arrival_id, m.awaited_minor, m.awaited_minor - p.written_off_minor as missing_minor,
           case when a.parts = 0 and m.awaited_minor <> 0 then 'payout_not_arrived'
                else case sign(m.awaited_minor - p.written_off_minor) when 1 then 'payout_short' when 0 then 'payout_arrived'
                                                                      else 'payout_over' end end as outcome,
           f.has_failed, m.awaited_minor < 0 and (p.amount_minor < 0 or f.has_failed) as awaits_debit
      from tekil.payout p
     cross join lateral (select count(*)::int as parts, sum(x.arrived_minor)::bigint as arrived_minor,
                                (array_agg(x.arrival_id order by x.part desc))[1] as arrival_id
                           from tekil.payout_arrival x where x.payout_id = p.payout_id) a
     cross join lateral (select count(*) > 0 as has_failed from tekil.payout_failure x where x.payout_id = p.payout_id) f
     cross join lateral (select case when f.has_failed then 0 else p.amount_minor end - coalesce(a.arrived_minor, 0) as awaited_minor) m;
revoke all on tekil.payout_standing from public;
grant select on tekil.payout_standing to tekil_engine;
