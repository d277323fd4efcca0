-- needs: settlement/void/plan_void
-- Locks the rows that a void changes, in the order of an engine's batches, and returns its plan.
create or replace function tekil.lock_for_void(file tekil.settlement_file) returns tekil.void_plan
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    plan tekil.void_plan;
begin
    perform from tekil.settlement_consequence c where c.file_id = file.file_id and c.state <> 'done' order by c.consequence_id for update;
    plan := tekil.plan_void(file);
    perform from tekil.payout p where p.provider_id = file.provider_id or p.next_at is not null or p.payout_id = any (plan.reopened)
      order by p.payout_id for no key update;
    plan := tekil.plan_void(file); -- a payout may have been matched before it was locked
    perform from tekil.clearing_payout c where c.payout_id = any (plan.reopened) order by c.payout_id for update;
    perform from tekil.payment p
      where p.operation_id in (select l.payment_id from tekil.settlement_line l join tekil.dispute d on d.operation_id = l.payment_id
                                where l.file_id = file.file_id)
      order by p.operation_id for no key update;
    perform from tekil.withdrawal w
      where w.withdrawal_id in (select l.withdrawal_id from tekil.settlement_line l where l.file_id = file.file_id
                                union all select x.withdrawal_id from tekil.failed_withdrawal x where x.file_id = file.file_id)
      order by w.withdrawal_id for no key update;
    return plan;
end
$$;
revoke all on function tekil.lock_for_void from public;
