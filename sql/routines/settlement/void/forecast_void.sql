-- needs: settlement/void/voided_bookings settlement/void/voided_outcomes disputes/dispute_entries settlement/withdrawals/voided_returns
-- The result of tekil.dry_run_void, derived from the plan, for a large file or a read-only session. It leaves out the effects of
-- other files' lines that replace this file's. `gone` are the chargeback lines that no other file lists.
create or replace function tekil.forecast_void(plan tekil.void_plan, gone bigint[], out entries jsonb, out cases bigint, out outcomes bigint)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    with entry as (
        select case when a.kind <> 'system' then a.account_id end as account_id, a.purpose, -e.amount_minor as minor, e.currency
          from unnest(plan.postings || array(select b.transaction_id from tekil.voided_bookings(plan) b)) t (transaction_id)
          join tekil.ledger_entry e using (transaction_id) join tekil.account a using (account_id)
        union all
        select s.account_id, s.purpose, s.sign * v.amount_minor, (v.w).currency
          from tekil.voided_returns(plan) v, lateral (values ((v.w).account_id, null, -1), (null, 'clearing', 1)) s (account_id, purpose, sign)
        union all
        -- A dispute's fee that was posted with its line is among those, and in the dispute's entries too.
        select null, s.purpose, s.sign * c.fee_minor, l.fee_currency
          from tekil.clearing_line c join tekil.settlement_line l using (line_id), (values ('fees', -1), ('clearing', 1)) s (purpose, sign)
         where c.line_id = any (gone) and c.fee_minor <> 0
        union all
        select e.account_id, case when e.account_id is null then e.facts ->> 'purpose' end, e.amount_minor, e.currency
          from tekil.payment p, unnest(tekil.dispute_entries(p, null, gone)) e
         where p.operation_id in (select l.payment_id from tekil.settlement_line l where l.line_id = any (gone)))
    select jsonb_agg(s) into entries from (select e.account_id, e.purpose, sum(e.minor) as minor, e.currency from entry e group by 1, 2, 4) s;
    cases := (select count(*) from tekil.reconciliation_case c where c.case_id = any (plan.cases) and c.state = 'open');
    outcomes := (select count(*) from tekil.voided_outcomes(plan));
end
$$;
revoke all on function tekil.forecast_void from public;
