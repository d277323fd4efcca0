-- needs: settlement/void/plan_void
-- The final states that rest on a file, with the kind of case that each gets when it is voided. The states do not change.
create or replace function tekil.voided_outcomes(plan tekil.void_plan) returns table (kind text, operation_id uuid, refund_id uuid)
    language sql stable rows 10
    set search_path = pg_catalog
    set jit = off
as $$
    select case c.outcome when 'charged' then 'missing_charge' else 'missing_refund' end, l.payment_id, l.refund_id
      from tekil.settlement_consequence c join tekil.settlement_line l using (line_id)
     where c.file_id = (plan).file_id and c.outcome in ('charged', 'refunded') and l.payment_id is not null
       and (c.line_id in (select unnest((plan).lines))) is true
    union
    -- A line that was matched by hand, or that explained a missing charge.
    select 'missing_charge', m.payment_id, null from unnest((plan).lines) i (line_id) join tekil.settlement_match m using (line_id)
     where m.leg_id = m.payment_id and (m.rule = 'by_hand' or exists (
               select from tekil.reconciliation_case c where c.operation_id = m.payment_id and c.kind = 'missing_charge'))
       and not exists (select from tekil.reconciliation_case c where c.operation_id = m.payment_id and c.written_off_minor <> 0)
    union
    select 'voided_failure', c.payment_id, c.refund_id from tekil.settlement_consequence c
     where c.file_id = (plan).file_id and c.outcome = 'not_charged'
    union
    select case b.kind when 'reversal' then 'missing_refund' else 'voided_failure' end, b.operation_id, b.refund_id
      from tekil.case_booking b where b.case_id = any ((plan).cases) and b.kind in ('reversal', 'refund_failure')
$$;
revoke all on function tekil.voided_outcomes(tekil.void_plan) from public;
