-- needs: console/version
-- The parts in which payouts came, by (payout_id, part). Each has the deposits of its arrival: console.deposit.
create view console.payout_arrival as
select a.payout_id, a.part, a.arrival_id, a.arrived_minor, a.rule, a.made_by, (extract(epoch from a.at) * 1000000)::bigint as matched_us
  from tekil.payout_arrival a;
grant select on console.payout_arrival to tekil_support, tekil_auditor, tekil_admin;
