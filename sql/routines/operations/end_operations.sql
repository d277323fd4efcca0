-- needs: operations/keep_provider_errors operations/record_changes operations/close_operations operations/final_effects payments/end_charges refunds/end_refunds stages/end_steps withdrawals/end_withdrawals posting/post overview/count_transitions evidence/close_contradictions cost/post_extra_refund disputes/follow_chargebacks
-- The one finish: gives operations their decided states, whether a provider, a settlement file or operators (no instance) decided them.
-- Each kind updates its rows. History, messages, responses and the posting are shared. The caller holds the records and the payments.
-- `moves` are changes of staged payments that end no step. A payment's `resolution` replaces its usual effects.
-- Accounts and counters come last, because other batches wait for their locks.
create or replace function tekil.end_operations(decided tekil.finish_row[], posted_by text, instance uuid, moment timestamptz,
    details text[] default null, moves tekil.stage_move[] default '{}', resolution tekil.effect_row[] default null) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    kinds constant text[] := array(select distinct d.kind from unnest(decided) d);
    changes constant tekil.change_row[] := array(
        select tekil.end_charges(decided, details, instance, moment) where 'payment' = any (kinds)
        union all select tekil.end_refunds(decided, posted_by, instance, moment) where 'refund' = any (kinds)
        union all select tekil.end_withdrawals(decided, posted_by, instance, moment) where 'withdrawal' = any (kinds)
        union all select tekil.end_steps(decided, details, moves, instance, moment)
                   where kinds && '{authorization,checkout,capture,cancellation}' or cardinality(moves) > 0);
    ended constant tekil.change_row[] := array(select c from unnest(changes) c where c.becomes in ('Completed', 'Failed', 'Canceled'));
begin
    perform tekil.record_changes(changes, instance, moment);
    perform tekil.close_operations(decided, moment);
    perform tekil.keep_provider_errors(decided, details) where exists (select from unnest(decided) d where d.outcome = 'refused');
    with freed as (
        delete from tekil.business_identity b using unnest(ended) c join tekil.payment p on p.operation_id = c.id
         where c.becomes <> 'Completed' and b.merchant_id = p.merchant_id and b.invoice_id = p.invoice_id collate "C"
           and b.payment_type = p.payment_type collate "C" and b.operation_id = p.operation_id)
    insert into tekil.kept_body
    select d.operation_id, moment from unnest(decided) d
     where d.becomes in ('Completed', 'Failed') and d.kind not in ('payment', 'authorization', 'checkout') on conflict do nothing;
    if cardinality(ended) > 0 then
        perform tekil.post(array(
            select row (c.id, case when resolution is not null then 'resolution' when c.subject = 'Payment' then 'charge'
                                   when c.subject = 'Refund' then 'reversal' else 'withdrawal' end,
                        case when c.subject <> 'Withdrawal' then c.owner_id end, null, posted_by)::tekil.transaction_row
              from unnest(ended) c where c.becomes = 'Completed' and (c.facts ? 'chargeReference') is not true),
            coalesce(resolution, tekil.final_effects(ended)), moment);
    end if;
    if 'withdrawal' = any (kinds) then
        insert into tekil.withdrawal_posting select c.id, c.id from unnest(ended) c where c.subject = 'Withdrawal' and c.becomes = 'Completed';
    end if;
    if 'refund' = any (kinds) then
        perform tekil.post_extra_refund(c.id, posted_by) from unnest(ended) c where c.facts ? 'chargeReference' and c.becomes = 'Completed';
        perform tekil.follow_chargebacks(array(select c.owner_id from unnest(ended) c where c.subject = 'Refund' and c.becomes = 'Failed'));
    end if;
    perform tekil.close_contradictions(array(select c.owner_id from unnest(changes) c));
    perform tekil.count_transitions('finish', '{}', array(select c.id from unnest(changes) c where c.subject = 'Payment' and c.was is not null),
                                    coalesce(instance, '00000000-0000-0000-0000-000000000000'), moment);
end
$$;
revoke all on function tekil.end_operations from public;
grant execute on function tekil.end_operations to tekil_engine;
