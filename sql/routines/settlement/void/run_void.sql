-- needs: actions/action_run settlement/void/preview_void settlement/void/reverse_voided_postings settlement/void/drop_voided_payouts settlement/void/drop_voided_lines settlement/void/rematch_after_void settlement/payouts/note_payouts settlement/payouts/follow_payouts disputes/follow_disputes cases/close_explained_cases cost/review_refunds_due settlement/withdrawals/void_withdrawal_lines
-- Executes an approved void_settlement, so that the books are as if the file had never been imported. Final states stay, each with
-- a case. Locks, as an engine's batches take them: the provider's turn to import, consequences, payouts, payments, accounts.
create or replace function tekil.run_void(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = held.object_id::bigint);
    plan tekil.void_plan;
    outcomes jsonb;
    disputed uuid[];
    affected bigint[];
    listing bigint[];
    payouts uuid[];
    added bigint[];
begin
    perform from tekil.settlement_turn t where t.provider_id = file.provider_id and t.staged_file_id is null for update skip locked;
    if not found and exists (select from tekil.settlement_turn t where t.provider_id = file.provider_id)
       or file.kind = 'statement' and exists (select from tekil.staged_statements()) then
        return row (null, null, '{}')::tekil.action_run; -- an import is running
    end if;
    perform from tekil.settlement_consequence c where c.file_id = file.file_id and c.state <> 'done' order by c.consequence_id for update;
    perform from tekil.payout p where p.provider_id = file.provider_id or p.next_at is not null or p.payout_id = any ((tekil.plan_void(file)).reopened)
      order by p.payout_id for no key update;
    plan := tekil.plan_void(file);
    perform from tekil.clearing_payout c where c.payout_id = any (plan.reopened) order by c.payout_id for update;
    disputed := array(select distinct l.payment_id from tekil.settlement_line l
                       where l.file_id = file.file_id and exists (select from tekil.dispute d where d.operation_id = l.payment_id));
    perform from tekil.payment p where p.operation_id = any (disputed) order by p.operation_id for no key update;
    perform from tekil.withdrawal w
      where w.withdrawal_id in (select l.withdrawal_id from tekil.settlement_line l where l.file_id = file.file_id
                                union all select x.withdrawal_id from tekil.failed_withdrawal x where x.file_id = file.file_id)
      order by w.withdrawal_id for no key update;
    if (tekil.preview_void(held.object_id)).effect <> held.effect then
        return row ('stale', 'stale', '{}')::tekil.action_run;
    end if;

    outcomes := (select jsonb_agg(o) from tekil.voided_outcomes(plan) o);
    -- The files that inherit lines or describe the same payouts. They are noted again once this one is gone.
    listing := array(
        with name as (select i.reference from tekil.payout_line i where i.file_id = file.file_id
                      union select p.names[1] from tekil.payout p where p.file_id = file.file_id or p.line_id = any (plan.lines))
        select f.file_id from tekil.settlement_file f
         where f.provider_id = file.provider_id and f.file_id <> file.file_id and f.state = 'imported' and f.consequences <> 'held'
           and (f.file_id = any (plan.summed_files) or f.file_id in (select h.file_id from tekil.line_heirs(file.file_id) h)
                or f.file_id in (select i.file_id from name n join tekil.payout_line i on i.provider_id = file.provider_id and i.reference = n.reference)
                or f.file_id in (select l.file_id from name n join tekil.settlement_line l on n.reference in (l.provider_ref, l.other_refs ->> 'payout')
                                  where l.provider_id = file.provider_id and l.kind = 'payout'))
         order by f.file_id);
    perform tekil.void_withdrawal_lines(plan, posted_by, held.lease_holder);
    payouts := tekil.drop_voided_payouts(plan, posted_by);
    added := tekil.drop_voided_lines(plan, posted_by);
    update tekil.payout p
       set file_id = coalesce((select l.file_id from tekil.settlement_line l where l.line_id = p.line_id),
                              (select min(i.file_id) from tekil.payout_line i where i.provider_id = p.provider_id and i.reference = p.names[1]
                                  and i.file_id = any (listing)), p.file_id)
     where p.file_id = file.file_id;
    update tekil.settlement_file f set state = 'voided', inserted_count = 0, covers_from = null, covers_to = null, version = f.version + 1
     where f.file_id = file.file_id;

    with voided as (
        update tekil.reconciliation_case_fact f set is_voided = true, truth = f.truth || ', voided with file ' || file.file_id
         where concat_ws(' ', f.kind, f.subject, f.truth) in (select unnest(plan.facts)) returning f.case_id)
    select array_agg(distinct v.case_id) into affected from voided v;
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = coalesce(c.resolved_at, clock_timestamp()), is_refund_due = false
     where c.case_id = any (plan.cases);
    perform tekil.rematch_after_void(plan, file.provider_id, added);
    delete from tekil.statement_span s where s.file_id = any (listing);
    perform tekil.note_payouts(f) from unnest(listing) f;
    perform tekil.follow_payouts(payouts);
    update tekil.payout p set next_at = clock_timestamp() where p.payout_id = any (payouts);
    -- Late, because payments wait for the clearing account from here on.
    perform tekil.reverse_voided_postings(plan, held.request_id, posted_by);
    perform tekil.follow_disputes(disputed, held.lease_holder, posted_by);
    perform tekil.review_cases(affected);
    perform tekil.open_subject_cases(array_agg(o.kind), array_agg(o.operation_id), array_agg(o.operation_id), null,
                array_agg(concat_ws(' ', 'file', file.file_id, 'voided', o.refund_id)),
                array_agg(jsonb_strip_nulls(jsonb_build_object('fileId', file.file_id, 'file', file.name, 'voided', true, 'refundId', r.refund_id,
                    'amountMinor', -r.amount_minor, 'currency', r.currency))), held.lease_holder)
       from jsonb_to_recordset(outcomes) o (kind text, operation_id uuid, refund_id uuid) left join tekil.refund r using (refund_id)
      where o.kind = 'voided_failure' or not exists (select from tekil.settlement_match m where m.leg_id = coalesce(o.refund_id, o.operation_id))
     having count(*) > 0;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_void(tekil.action_request, text) from public;
