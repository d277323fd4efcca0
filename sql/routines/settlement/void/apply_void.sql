-- needs: clearing/payouts/queue_merchant_payouts settlement/void/voided_outcomes settlement/void/is_small_void settlement/void/clear_after_void settlement/payouts/settle_payouts settlement/void/reverse_voided_postings settlement/void/drop_voided_payouts settlement/void/drop_voided_lines settlement/void/rematch_after_void settlement/payouts/note_payouts settlement/payouts/follow_payouts disputes/follow_disputes cases/close_explained_cases cost/review_refunds_due settlement/withdrawals/void_withdrawal_lines
-- Changes the ledger and the matches as if the file had never been imported. The caller has the locks of tekil.lock_for_void.
-- Final states stay, each with a case; returns their number.
create or replace function tekil.apply_void(file tekil.settlement_file, plan tekil.void_plan, request uuid, posted_by text, instance uuid)
    returns int
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    is_small constant boolean := tekil.is_small_void(file, plan);
    outcomes jsonb;
    disputed uuid[];
    affected bigint[];
    listing bigint[];
    payouts uuid[];
    added bigint[];
begin
    disputed := array(select distinct l.payment_id from tekil.settlement_line l
                       where l.file_id = file.file_id and exists (select from tekil.dispute d where d.operation_id = l.payment_id));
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
    perform tekil.void_withdrawal_lines(plan, posted_by, instance);
    perform tekil.queue_foreign_shares(file.provider_id, min(p.pays_on))
       from tekil.payout p join tekil.clearing_payout c using (payout_id) where p.payout_id = any (plan.dropped) and c.foreign_minor <> 0;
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
    perform tekil.queue_merchant_payouts(file.provider_id, f) from unnest(listing) f;
    update tekil.payout p set next_at = clock_timestamp() where p.payout_id = any (payouts);
    if is_small and cardinality(plan.arrivals) > 0 then
        perform tekil.settle_payouts(instance, null);
    end if;
    -- Late, because payments wait for the clearing account from here on.
    perform tekil.reverse_voided_postings(plan, request, posted_by);
    if is_small then
        -- The integrity check recognizes clearing postings by the word "engine".
        perform tekil.clear_after_void(added || plan.siblings, payouts, listing, 'engine for ' || posted_by);
    end if;
    disputed := disputed || array(select l.payment_id from tekil.settlement_line l where l.line_id = any (added) and l.kind like 'chargeback%');
    perform tekil.follow_disputes(disputed, instance, posted_by);
    perform tekil.review_cases(affected);
    select jsonb_agg(o) into outcomes from jsonb_to_recordset(outcomes) o (kind text, operation_id uuid, refund_id uuid)
     where o.kind = 'voided_failure' or not exists (select from tekil.settlement_match m where m.leg_id = coalesce(o.refund_id, o.operation_id));
    perform tekil.open_subject_cases(array_agg(o.kind), array_agg(o.operation_id), array_agg(o.operation_id), null,
                array_agg(concat_ws(' ', 'file', file.file_id, 'voided', o.refund_id)),
                array_agg(jsonb_strip_nulls(jsonb_build_object('fileId', file.file_id, 'file', file.name, 'voided', true, 'refundId', r.refund_id,
                    'amountMinor', -r.amount_minor, 'currency', r.currency))), instance)
       from jsonb_to_recordset(outcomes) o (kind text, operation_id uuid, refund_id uuid) left join tekil.refund r using (refund_id)
     having count(*) > 0;
    return coalesce(jsonb_array_length(outcomes), 0);
end
$$;
revoke all on function tekil.apply_void from public;
