-- The actions that resolve an Unknown operation.

-- The effect of resolving a payment with this outcome (charged, not_charged, authorized), or of reversing it if the outcome is null.
create or replace function tekil.preview_payment_action(object_id text, outcome text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    paid tekil.payment;
begin
    look.operation_id := tekil.uuid_of(object_id);
    select * into paid from tekil.payment p where p.operation_id = look.operation_id;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := paid.operation_id::text;
    look.object_version := paid.version;
    look.currency := paid.currency;
    return case when outcome is null then tekil.look_at_reversal(look, paid, amount_minor)
                else tekil.look_at_resolution(look, paid, outcome, amount_minor) end;
end
$$;

-- What ending an Unknown payment would do. Of charged, a null amount means the payment's own; of any other outcome the amount
-- is none, zero or the payment's own.
create or replace function tekil.look_at_resolution(look tekil.action_look, paid tekil.payment, resolution text,
    amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    charged boolean := resolution = 'charged';
    is_reserved boolean := paid.source = 'account';
    becomes constant text := tekil.resolved_status(paid, resolution);
    open_id constant uuid := tekil.open_step(paid.operation_id);
begin
    look.facts := tekil.outcome_facts(paid.operation_id);
    look.amount_minor := case when charged then coalesce(amount_minor, paid.captured_minor, paid.amount_minor) else paid.amount_minor end;
    look.code := case when coalesce(paid.stage, paid.status) <> 'Unknown' then 'object_state'
                      when resolution = 'authorized' and not tekil.may_be_authorized(paid.operation_id) then 'object_state'
                      when look.amount_minor <= 0 or not charged and amount_minor not in (0, paid.amount_minor)
                      then 'amount_invalid' end;
    if look.code is null then
        look.effect := tekil.effect_json(array(select e from tekil.resolution_effect(paid.operation_id, resolution,
                           case when charged then look.amount_minor end) e))
            || jsonb_build_object('before', jsonb_build_object('status', 'Unknown', 'reservation', case when is_reserved then 'Active' end,
                    'heldMinor', case when is_reserved then paid.amount_minor else 0 end),
                'after', jsonb_build_object('status', becomes,
                    'reservation', case when not is_reserved then null when charged then 'Finalized'
                                        when becomes = 'Authorized' then 'Active' else 'Released' end,
                    'heldMinor', case when is_reserved and becomes = 'Authorized' then paid.amount_minor else 0 end));
        look.warnings := case when tekil.may_be_under_way(open_id, not charged) then '["send_under_way"]' else '[]' end::jsonb;
        if charged and exists (select from tekil.staged_payment s where s.payment_id = paid.operation_id and s.is_manual)
           and not exists (select from tekil.payment_step o where o.operation_id = open_id and o.kind = 'capture') then
            look.warnings := look.warnings || '"hold_is_no_charge"';
        end if;
        look := tekil.with_evidence(look, paid.operation_id, 'resolve_' || resolution);
    end if;
    return look;
end
$$;

-- Ends the Unknown payment as people have proved it, and with it the cases that waited for that.
create or replace function tekil.run_resolution(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    charged boolean := held.kind = 'resolve_charged';
    outcome text := tekil.end_unknown_payment(held.operation_id, substr(held.kind, length('resolve_') + 1),
        case when charged then held.amount_minor end, 'request ' || held.request_id, posted_by, clock_timestamp());
begin
    if outcome = 'done' then
        -- What a file told of it may fit now.
        perform tekil.match_lines(array(select tekil.charge_lines(held.operation_id)), true);
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.operation_id = held.operation_id and c.kind in ('amount_mismatch', 'capture_mismatch', 'cancellation_mismatch', 'cannot_post')
           and c.state = 'open';
    end if;
    return case outcome when 'done' then row ('executed', null, '{}')::tekil.action_run
                        when 'send_under_way' then row (null, 'send_under_way', '{}')::tekil.action_run
                        when 'amount' then row ('failed', 'amount_invalid', '{}')::tekil.action_run
                        else row ('stale', 'object_state', jsonb_build_object('resolution', outcome))::tekil.action_run end;
end
$$;

-- The effect of marking an Unknown refund as refunded or not refunded. A refund is resolved whole.
create or replace function tekil.preview_refund_resolution(object_id text, refunded boolean, amount_minor bigint)
    returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    refund tekil.refund;
    reservation constant text := case when refunded then 'Finalized' else 'Released' end;
begin
    select * into refund from tekil.refund r where r.refund_id = tekil.uuid_of(object_id);
    look.code := case when not found then 'no_such_object' when refund.status <> 'Unknown' then 'object_state'
                      when amount_minor <> refund.amount_minor then 'amount_invalid' end;
    look.facts := coalesce(tekil.outcome_facts(refund.refund_id), '{}');
    if look.code is not null then
        return look;
    end if;
    look.object_id := refund.refund_id::text;
    look.operation_id := refund.operation_id;
    look.object_version := refund.version;
    look.amount_minor := refund.amount_minor;
    look.currency := refund.currency;
    look.effect := tekil.effect_json(array(
            select row (e.operation_id, e.part, e.line, e.account_id, e.amount_minor, e.currency, reservation, e.facts)::tekil.effect_preview
              from tekil.reversal_effect(refund.operation_id, refund.amount_minor) e
             where e.part = 'reservation' or refunded and e.part = 'entry'))
        || jsonb_build_object('before', jsonb_build_object('status', 'Unknown', 'reservation', 'Active', 'heldMinor', refund.amount_minor),
               'after', jsonb_build_object('status', case when refunded then 'Completed' else 'Failed' end,
                   'reservation', reservation, 'heldMinor', 0));
    if refund.charge_reference is not null then -- it has no reservation
        look.effect := tekil.effect_json(case when refunded then tekil.extra_refund_entries(refund.amount_minor, refund.currency, 0) end)
            || jsonb_build_object('before', '{"status":"Unknown","reservation":null}'::jsonb,
                                  'after', jsonb_build_object('status', look.effect #> '{after,status}'));
    end if;
    look.warnings := case when tekil.may_be_under_way(refund.refund_id, not refunded) then '["send_under_way"]' else '[]' end::jsonb;
    return tekil.with_evidence(look, refund.refund_id, case when refunded then 'resolve_refunded' else 'resolve_not_refunded' end);
end
$$;

-- Resolves an Unknown refund as approved. It waits while a request may still reach the provider.
create or replace function tekil.run_refund_resolution(held tekil.action_request, posted_by text) returns tekil.action_run
    language sql
    set search_path = pg_catalog
as $$
    select case outcome when 'done' then 'executed' when 'not_unknown' then 'stale' end,
           case outcome when 'not_unknown' then 'object_state' when 'send_under_way' then outcome end, '{}'::jsonb
      from tekil.end_unknown('refund', held.object_id::uuid, case held.kind when 'resolve_refunded' then 'refunded' else 'not_refunded' end,
               'request ' || held.request_id, posted_by, clock_timestamp()) outcome
$$;
