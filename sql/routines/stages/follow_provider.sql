-- needs: operations/finish_row stages/move_of stages/provider_deadline cases/open_cases
-- Decides what providers' reports do to staged payments' pages or holds: the response to the first step, or any later event or
-- inquiry. Reports come in any order, so a payment only moves forward. The caller holds the payments.
-- details, by arrival: until, redirectUrl, method (encrypted), and chargedMinor where that differs from the amount.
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
        select r.operation_id, r.outcome, r.code, r.reference, p.status, p.completed_at, p.captured_minor, p.provider_reference, s.reached, s.doubt,
               s.is_manual, s.saves_method, s.authorized_until, s.warn_at, s.reached in ('Processing', 'AwaitingCustomer') as is_unpaid, o.*,
               -- A hold may be captured in part at the provider, or by a capture that a restore has lost.
               case when r.outcome = 'captured' then p.amount_minor
                    when s.is_manual and (o.detail -> 'chargedMinor')::bigint between 1 and p.amount_minor
                    then (o.detail -> 'chargedMinor')::bigint end as charged,
               (r.reference <> p.provider_reference) is true and (
                   select true from tekil.charge_alias a where a.operation_id = r.operation_id and a.alias = r.reference limit 1) is null as is_other
          from unnest(reports) r join tekil.payment p on p.operation_id = r.operation_id join tekil.staged_payment s on s.payment_id = r.operation_id
          cross join lateral (select min(x.requested_by) filter (where x.kind = 'cancellation' and x.completed_at is null) as canceler,
                                     min(x.status) filter (where x.kind = 'capture' and x.status <> 'Failed') as capture, details[r.arrival]::jsonb as detail
                                from tekil.payment_step x where x.payment_id = r.operation_id) o
    loop
        result := tekil.move_of(paid.operation_id, coalesce(paid.code, paid.outcome));
        if paid.saves_method and paid.completed_at is null and paid.capture is null then
            result.saved_method := paid.detail ->> 'method';
        end if;
        if paid.outcome = 'authorized' and (case when paid.authorized_until is null then paid.status = 'Failed' else paid.is_other end) then
            perform tekil.open_cases('{late_authorization}', array[paid.operation_id], array[coalesce(paid.reference, '')],
                array[jsonb_strip_nulls(jsonb_build_object('proof', 'authorized', 'providerReference', paid.reference))], instance);
            result.saved_method := null;
            result.is_explained := true;
        elsif paid.capture is not null then -- its own outcome decides, and only another charge or a decline contradicts that
            result.is_explained := not (paid.capture = 'Completed' and (paid.outcome = 'declined' or paid.is_other));
        elsif paid.completed_at is not null then
            result.is_explained := (paid.charged = paid.captured_minor) is true;
        elsif paid.charged is not null then
            result.reaches := 'Completed';
            result.charged_minor := paid.charged;
            result.is_explained := true;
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
        elsif paid.outcome = 'lapsed' or paid.outcome = 'declined' and paid.is_unpaid then
            result.reaches := case when paid.canceler is not null or paid.reached = 'Authorized' then 'Canceled' else 'Failed' end;
            result.decline_code := case when (result.reaches, paid.outcome) = ('Failed', 'declined') then coalesce(paid.code, 'declined') end;
            result.failure_code := case when paid.canceler <> 'expiry' then 'canceled'
                when result.reaches = 'Canceled' and paid.canceler is null and moment < paid.warn_at then 'released'
                when result.decline_code is null then 'expired' end;
        end if;
        result.reference := case when result.reaches in ('Failed', 'Canceled') then coalesce(paid.provider_reference, paid.reference)
                               when result.reaches is not null then paid.reference end;
        return next result;
    end loop;
end
$$;
revoke all on function tekil.follow_provider(tekil.finish_row[], text[], uuid, timestamptz) from public;
grant execute on function tekil.follow_provider(tekil.finish_row[], text[], uuid, timestamptz) to tekil_engine;
