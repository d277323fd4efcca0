-- needs: operations/finish_row stages/move_of stages/provider_deadline
-- The moves of staged payments for the reports that tekil.report_rule applies: the response to the first step, or a later event or
-- inquiry. The caller holds the payments.
-- details, by arrival: until, redirectUrl, method (encrypted), pendingReason, instalments, surchargeMinor,
-- and chargedMinor where that differs from the amount.
create or replace function tekil.follow_provider(reports tekil.finish_row[], details text[], instance uuid, moment timestamptz)
    returns setof tekil.stage_move
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    result tekil.stage_move;
    paid record;
begin
    for paid in
        select r.operation_id, r.outcome, r.code, r.reference, p.provider_reference, s.reached, s.doubt, s.may_be_delayed,
               s.is_manual, s.saves_method, s.warn_at, s.reached in ('Processing', 'AwaitingCustomer') as is_unpaid, o.*,
               -- A hold may be captured in part at the provider, or by a capture that a restore has lost.
               case when r.outcome = 'captured' then p.amount_minor + coalesce((o.detail -> 'surchargeMinor')::bigint, 0)
                    when s.is_manual and (o.detail -> 'chargedMinor')::bigint between 1 and p.amount_minor
                    then (o.detail -> 'chargedMinor')::bigint end as charged
          from unnest(reports) r join tekil.payment p on p.operation_id = r.operation_id join tekil.staged_payment s on s.payment_id = r.operation_id
          cross join lateral (select min(x.requested_by) filter (where x.kind = 'cancellation' and x.completed_at is null) as canceler,
                                     details[r.arrival]::jsonb as detail
                                from tekil.payment_step x where x.payment_id = r.operation_id) o
    loop
        result := tekil.move_of(paid.operation_id, coalesce(paid.code, paid.outcome));
        if paid.saves_method then
            result.saved_method := paid.detail ->> 'method';
        end if;
        if paid.charged is not null then
            result.reaches := 'Completed';
            result.charged_minor := paid.charged;
            if paid.detail ? 'instalments' then
                update tekil.staged_payment s set instalments = (paid.detail -> 'instalments')::smallint where s.payment_id = paid.operation_id;
            end if;
            result.cause := replace(result.cause, 'amount_mismatch', 'captured');
        elsif paid.code = 'amount_mismatch' and paid.outcome = 'unknown' then
            result.doubt := 'amount_mismatch';
        elsif paid.outcome = 'authorized' and paid.is_manual and paid.is_unpaid then
            result.reaches := 'Authorized';
            result.until := tekil.provider_deadline(paid.detail ->> 'until', moment + interval '7 days');
            result.warn_at := result.until - least(interval '24 hours', (result.until - moment) / 2);
        elsif paid.outcome in ('awaiting', 'authorized') and paid.reached = 'Processing' then
            result.reaches := 'AwaitingCustomer';
            result.until := tekil.provider_deadline(paid.detail ->> 'until', moment + interval '24 hours');
            result.redirect_url := paid.detail ->> 'redirectUrl';
        elsif paid.doubt = 'amount_mismatch' then
            null; -- money was taken, so only operators end it
        elsif paid.detail ? 'pendingReason' and paid.outcome = 'unknown' then
            result.doubt := 'pending';
        elsif paid.outcome in ('lapsed', 'declined') then
            result.reaches := case when paid.canceler is not null or paid.reached = 'Authorized' then 'Canceled' else 'Failed' end;
            result.decline_code := case when (result.reaches, paid.outcome) = ('Failed', 'declined') then coalesce(paid.code, 'declined') end;
            result.failure_code := case when paid.canceler <> 'expiry' then 'canceled'
                when result.reaches = 'Canceled' and paid.canceler is null and (moment < paid.warn_at or paid.outcome = 'declined') then 'released'
                when result.decline_code is null then 'expired' end;
        end if;
        result.reference := case when paid.may_be_delayed and (result.doubt = 'pending' or paid.outcome = 'declined') then paid.reference
                               when result.reaches in ('Failed', 'Canceled') then coalesce(paid.provider_reference, paid.reference)
                               when result.reaches is not null then paid.reference end;
        return next result;
    end loop;
end
$$;
revoke all on function tekil.follow_provider(tekil.finish_row[], text[], uuid, timestamptz) from public;
grant execute on function tekil.follow_provider(tekil.finish_row[], text[], uuid, timestamptz) to tekil_engine;
