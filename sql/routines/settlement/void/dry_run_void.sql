-- needs: settlement/void/lock_for_void settlement/void/apply_void
-- Voids a file and rolls back. Returns the ledger entries, and the numbers of resolved cases and of outcomes that got a case.
-- Debt postings are left out, as in every preview, because they depend on balances.
-- The lock timeout is below deadlock_timeout, so that a preview yields to payments and imports.
create or replace function tekil.dry_run_void(file tekil.settlement_file, out entries jsonb, out cases bigint, out outcomes bigint)
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set lock_timeout = '800ms'
    set jit = off
as $$
declare
    request constant uuid := gen_random_uuid();
    plan tekil.void_plan;
    open_cases bigint[];
    dated timestamptz[];
begin
    set constraints tekil.voided_posting_request_id_fkey, tekil.case_booking_request_id_fkey deferred;
    plan := tekil.lock_for_void(file);
    open_cases := array(
        select c.case_id from tekil.reconciliation_case c
         where c.state = 'open' and c.kind <> 'debt'
           and (c.provider_id = file.provider_id or c.kind = 'suspense' or c.case_id = any (plan.cases) or c.subject = any (plan.reopened)));
    outcomes := tekil.apply_void(file, plan, request, 'request ' || request, request);
    set constraints tekil.follow_suspense immediate; -- it resolves cases at commit
    cases := (select count(*) from tekil.reconciliation_case c where c.case_id = any (open_cases) and c.state <> 'open');
    dated := string_to_array(rtrim(current_setting('tekil.posted_times', true)), ' ');
    select jsonb_agg(x) into entries
      from (select case when a.kind <> 'system' then a.account_id end as account_id, a.purpose, sum(e.amount_minor) as minor, a.currency
              from tekil.ledger_entry e join tekil.ledger_transaction t using (transaction_id) join tekil.account a using (account_id)
             where (e.posted_at >= transaction_timestamp() or e.posted_at = any (dated)) and t.posted_by like '%' || request and t.kind <> 'debt'
             group by a.account_id) x;
    raise sqlstate 'TKDRY';
exception when sqlstate 'TKDRY' then
    return;
when lock_not_available then
    if clock_timestamp() > statement_timestamp() + interval '3 seconds' then
        raise lock_not_available using message = 'an import or another void is using these payouts; try again in a moment';
    end if;
    select * into entries, cases, outcomes from tekil.dry_run_void(file);
end
$$;
revoke all on function tekil.dry_run_void from public;
