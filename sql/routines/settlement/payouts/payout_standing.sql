-- How each payout stands: the parts that have come of it, the last one's arrival; what may still come, whatever was written off; and
-- what is missing by the books. The outcome is a kind of case, or payout_arrived.
create or replace view tekil.payout_standing as
    select p.payout_id, a.parts, a.arrived_minor, a.arrival_id, m.awaited_minor, m.awaited_minor - p.written_off_minor as missing_minor,
           case when a.parts = 0 then 'payout_not_arrived'
                else case sign(m.awaited_minor - p.written_off_minor) when 1 then 'payout_short' when 0 then 'payout_arrived'
                                                                      else 'payout_over' end end as outcome
      from tekil.payout p
     cross join lateral (select count(*)::int as parts, sum(x.arrived_minor)::bigint as arrived_minor,
                                (array_agg(x.arrival_id order by x.part desc))[1] as arrival_id
                           from tekil.payout_arrival x where x.payout_id = p.payout_id) a
     cross join lateral (select p.amount_minor - coalesce(a.arrived_minor, 0) as awaited_minor) m;
revoke all on tekil.payout_standing from public;
grant select on tekil.payout_standing to tekil_engine;
