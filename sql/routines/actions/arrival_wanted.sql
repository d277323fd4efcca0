-- needs: settlement/payouts/payout_standing settlement/payouts/payout_fit actions/payouts_about
-- Which payouts an act would match to which deposit: a proposal says both; of the case of one that has not arrived, or not whole, the
-- evidence names the deposit's line: {"deposit":"812"}. Null where the act is about no payout that is still expected.
create or replace function tekil.arrival_wanted(object_id text, evidence jsonb) returns tekil.payout_fit
    language sql stable
    set search_path = pg_catalog
as $$
    select row (tekil.payouts_about(object_id), array[w.line_id], 'by_hand', true)::tekil.payout_fit
      from (select p.line_id from tekil.settlement_proposal p
             where object_id ~ '^proposal-[0-9]{1,18}$' and p.outcome is null and p.payouts is not null
               and p.proposal_id = case when object_id ~ '^proposal-[0-9]{1,18}$' then substr(object_id, 10)::bigint end
               -- A part has come since: what was proposed was the whole.
               and not exists (select from tekil.payout_standing s where s.payout_id = any (p.payouts) and s.parts > 0 and not s.awaits_debit)
            union all
            select case when evidence ->> 'deposit' ~ '^[0-9]{1,18}$' then (evidence ->> 'deposit')::bigint end
              from tekil.reconciliation_case c
             where c.case_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end
               and c.kind in ('payout_not_arrived', 'payout_short') and c.state = 'open') w
$$;
revoke all on function tekil.arrival_wanted(text, jsonb) from public;
