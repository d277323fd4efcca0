-- needs: settlement/payouts/payout_standing
-- Brings payouts of which something has come, or was taken back, to where they stand: what is still missing is looked for in new
-- statements, what has not come at all at once, and cases that do not hold any more are over. The caller has locked the payouts.
create or replace function tekil.follow_payouts(payout_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
begin
    update tekil.payout p
       set next_at = case when s.outcome = 'payout_not_arrived' then moment
                          when s.awaited_minor > 0 or s.awaits_debit then 'infinity'::timestamptz end
      from tekil.payout_standing s where s.payout_id = p.payout_id and p.payout_id = any (payout_ids);
    insert into tekil.clearing_payout as c (payout_id) select distinct x from unnest(payout_ids) x order by x
    on conflict (payout_id) do update set is_due = true;
    update tekil.reconciliation_case c
       set state = case when c.kind = s.outcome then 'open' else 'resolved' end,
           resolved_at = case when c.kind = s.outcome then null else moment end,
           at_risk_minor = case when c.kind = s.outcome then abs(s.missing_minor) else c.at_risk_minor end
      from tekil.payout_standing s
     where s.payout_id = any (payout_ids) and c.subject = s.payout_id and c.state = 'open'
       and c.kind in ('payout_short', 'payout_over', 'payout_not_arrived');
end
$$;
revoke all on function tekil.follow_payouts(uuid[]) from public;
