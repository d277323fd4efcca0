-- needs: operations/record_changes payments/accept_row overview/count_transitions operations/close_operations
-- Ends the payments that accept has declined: their state, history, message and record. Their invoice is free again.
create or replace function tekil.write_declines(declined tekil.accept_row[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    ended tekil.finish_row[];
    changes tekil.change_row[];
begin
    with failed as (
        update tekil.payment p
           set status = 'Failed', stage = replace(p.stage, 'Processing', 'Failed'),
               decline_code = d.decline_code, completed_at = moment, is_compact = false, accept_event = null,
               provider_version = null, send_before = null, start_event = null
          from unnest(declined) d where p.operation_id = d.operation_id
        returning d.arrival, p.*),
    freed as (
        delete from tekil.business_identity b using failed f
         where b.merchant_id = f.merchant_id and b.invoice_id = f.invoice_id collate "C" and b.payment_type = f.payment_type collate "C"
           and b.operation_id = f.operation_id),
    events as (
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select f.merchant_id, f.idempotency_key, f.operation_id, 'declined', instance, jsonb_build_object('code', f.decline_code), moment
          from failed f)
    select array_agg(row (f.arrival, f.operation_id, 'payment', f.merchant_id, f.idempotency_key, f.amount_minor, f.currency, null, null, null,
                          null, null, false, false, 'Processing', 'Failed', null)::tekil.finish_row),
           array_agg(row ('Payment', f.operation_id, f.operation_id, 'Processing', 'Failed', 1, f.decline_code, null, 1, 'Failed',
                          null, null, null, null, null)::tekil.change_row) into ended, changes from failed f;
    perform tekil.record_changes(changes, instance, moment);
    perform tekil.close_operations(ended, moment);
    perform tekil.count_transitions('accept', '{}', array(select d.operation_id from unnest(declined) d), instance, moment);
end
$$;
revoke all on function tekil.write_declines(tekil.accept_row[], uuid, timestamptz) from public;
grant execute on function tekil.write_declines(tekil.accept_row[], uuid, timestamptz) to tekil_engine;
