-- needs: stages/end_stages stages/provider_deadline stages/set_reference cases/open_cases
-- Applies what the provider reports about a staged payment's page or hold: in the response to its first step, or in any later
-- event or inquiry. Reports come in any order, so a payment only moves forward. The caller holds the payment.
-- details: until, redirectUrl, method (encrypted), and chargedMinor where that differs from the amount.
-- Returns false if the report is explained, so that no case may follow from it.
create or replace function tekil.follow_provider(paid tekil.payment, reported tekil.finish_row, details jsonb, instance uuid,
    moment timestamptz) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    staged constant tekil.staged_payment := (select s from tekil.staged_payment s where s.payment_id = paid.operation_id);
    is_unpaid constant boolean := staged.reached in ('Processing', 'AwaitingCustomer');
    canceler constant text := (select o.requested_by from tekil.payment_step o
                                where o.payment_id = paid.operation_id and o.kind = 'cancellation' and o.completed_at is null);
    -- A hold may be captured in part at the provider, or by a capture that a restore has lost.
    charged constant bigint := case when reported.outcome = 'captured' then paid.amount_minor
                                    when staged.is_manual and (details -> 'chargedMinor')::bigint between 1 and paid.amount_minor
                                    then (details -> 'chargedMinor')::bigint end;
    capture constant text := (select o.status from tekil.payment_step o
                               where o.payment_id = paid.operation_id and o.kind = 'capture' and o.status <> 'Failed');
    is_other constant boolean := (reported.reference <> paid.provider_reference) is true and not exists (
        select from tekil.charge_alias a where a.operation_id = paid.operation_id and a.alias = reported.reference);
    deadline timestamptz;
begin
    if reported.outcome = 'authorized' and (case when staged.authorized_until is null then paid.status = 'Failed' else is_other end) then
        perform tekil.open_cases('{late_authorization}', array[paid.operation_id], array[coalesce(reported.reference, '')],
            array[jsonb_strip_nulls(jsonb_build_object('proof', 'authorized', 'providerReference', reported.reference))], instance);
        return false;
    elsif capture is not null then -- its own outcome decides, and only another charge or a decline contradicts that
        return capture = 'Completed' and (reported.outcome = 'declined' or is_other);
    end if;
    if staged.saves_method and details ? 'method' and paid.completed_at is null then
        update tekil.staged_payment s set saved_method = details ->> 'method' where s.payment_id = paid.operation_id;
    end if;
    if paid.completed_at is not null then
        return (charged = paid.captured_minor) is not true;
    elsif charged is not null then
        perform tekil.set_reference(paid, reported.reference);
        perform tekil.end_stages(paid, 'Completed', charged, null, false, instance, moment);
        return false;
    elsif reported.code = 'amount_mismatch' and reported.outcome = 'unknown' then
        update tekil.staged_payment s set doubt = 'amount_mismatch' where s.payment_id = paid.operation_id;
    elsif reported.outcome = 'authorized' and staged.is_manual and is_unpaid then
        perform tekil.set_reference(paid, reported.reference);
        deadline := tekil.provider_deadline(details ->> 'until', moment + interval '7 days');
        update tekil.staged_payment s
           set reached = 'Authorized', doubt = null, redirect_url = null, authorized_until = deadline, overdue_at = deadline,
               warn_at = deadline - least(interval '24 hours', (deadline - moment) / 2), inquiry_at = null, is_prompted = false
         where s.payment_id = paid.operation_id;
    elsif reported.outcome in ('awaiting', 'authorized') and staged.reached = 'Processing' then
        perform tekil.set_reference(paid, reported.reference);
        insert into tekil.prepared_charge (provider_id, reference, operation_id)
        select paid.provider_id, reported.reference, paid.operation_id where reported.reference is not null
        on conflict do nothing;
        update tekil.staged_payment s
           set reached = 'AwaitingCustomer', redirect_url = details ->> 'redirectUrl',
               page_expires_at = tekil.provider_deadline(details ->> 'until', moment + interval '24 hours'),
               inquiry_at = least(s.inquiry_at, moment + interval '5 seconds')
         where s.payment_id = paid.operation_id;
    elsif staged.doubt = 'amount_mismatch' then
        null; -- money was taken, so only operators end it
    elsif reported.outcome = 'lapsed' or reported.outcome = 'declined' and is_unpaid then
        perform tekil.set_reference(paid, reported.reference) where paid.provider_reference is null;
        if canceler is not null or staged.reached = 'Authorized' then
            perform tekil.end_stages(paid, 'Canceled', null, case when canceler <> 'expiry' then 'canceled'
                when canceler is null and moment < staged.warn_at then 'released' else 'expired' end, false, instance, moment);
        else
            perform tekil.end_stages(paid, 'Failed', null, case reported.outcome when 'lapsed' then 'expired'
                else coalesce(reported.code, 'declined') end, reported.outcome = 'declined', instance, moment);
        end if;
    end if;
    return true;
end
$$;
revoke all on function tekil.follow_provider from public;
grant execute on function tekil.follow_provider to tekil_engine;
