-- The actions that start a refund, capture, cancellation or withdrawal.

-- What giving back a part of a payment would do. A null amount means all that is left.
create or replace function tekil.look_at_reversal(look tekil.action_look, paid tekil.payment, amount_minor bigint)
    returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    remains bigint := greatest(tekil.refund_room(paid), 0);
    debited tekil.account_balance;
begin
    look.facts := jsonb_build_object('status', coalesce(paid.stage, paid.status), 'leftMinor', remains);
    look.amount_minor := coalesce(amount_minor, remains);
    look.code := case when paid.status <> 'Completed' then 'object_state'
                      when amount_minor <= 0 then 'amount_invalid'
                      when look.amount_minor > remains or remains = 0 then 'exceeds' end;
    if look.code is null then
        look.effect := tekil.effect_json(array(select e from tekil.reversal_effect(paid.operation_id, look.amount_minor) e))
            || jsonb_build_object(
                'before', jsonb_build_object('status', paid.status, 'leftMinor', remains,
                    'refundedMinor', paid.refunded_minor, 'refundHeldMinor', paid.refund_held_minor),
                'after', jsonb_build_object('status', paid.status, 'leftMinor', remains - look.amount_minor,
                    'refundedMinor', paid.refunded_minor + look.amount_minor, 'refundHeldMinor', paid.refund_held_minor));
        select * into debited from tekil.account_balance a where a.account_id = paid.collection_account_id;
        look.warnings := case when debited.available_minor >= look.amount_minor then '[]'
                              when debited.status = 'open' then '["creates_debt"]'
                              else '["insufficient"]' end::jsonb;
        if tekil.may_be_refunded(paid.operation_id) then
            look.warnings := look.warnings || '["possibly_refunded"]';
        end if;
        if exists (select from tekil.extra_charges(paid) x where x.status = 'due') then
            look.warnings := look.warnings || '["extra_charge_due"]';
        end if;
    end if;
    return look;
end
$$;

-- Begins the refund whose id the request has. It follows the refund's end later.
create or replace function tekil.run_reversal(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome text := tekil.start_refund(held.refund_id, held.operation_id, held.amount_minor, held.reason_code, posted_by, null);
begin
    if outcome in ('started', 'repeated') then
        return row ('executing', null, '{}')::tekil.action_run;
    end if;
    return row ('failed', case when outcome in ('exceeds', 'insufficient') then outcome else 'object_state' end,
                jsonb_build_object('refund', outcome))::tekil.action_run;
end
$$;

-- The effect of a capture or a cancellation, once the provider confirms it. A null amount means the payment's own.
create or replace function tekil.preview_step(object_id text, step_kind text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    paid tekil.payment;
    refusal text;
    captured bigint;
    released bigint;
begin
    select * into paid from tekil.payment p where p.operation_id = tekil.uuid_of(object_id);
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.operation_id := paid.operation_id;
    look.object_id := paid.operation_id::text;
    look.object_version := paid.version;
    look.currency := paid.currency;
    look.amount_minor := coalesce(amount_minor, paid.amount_minor);
    refusal := tekil.step_refusal(paid, step_kind, look.amount_minor);
    look.facts := jsonb_strip_nulls(jsonb_build_object('status', coalesce(paid.stage, paid.status), 'refusal', refusal));
    look.code := case when refusal <> 'exceeds_authorized' then 'object_state'
                      when look.amount_minor <= 0 or step_kind = 'cancellation' and look.amount_minor <> paid.amount_minor then 'amount_invalid'
                      when refusal is not null then 'exceeds' end;
    if look.code is not null then
        return look;
    end if;
    captured := case step_kind when 'capture' then look.amount_minor else 0 end;
    released := case paid.stage when 'Authorized' then paid.amount_minor - captured else 0 end;
    look.effect := tekil.effect_json(array(
            select row (paid.operation_id, e.part, e.line, e.account_id, e.amount_minor, paid.currency,
                        case when e.part = 'entry' then null when captured > 0 then 'Finalized' else 'Released' end,
                        case e.part when 'reservation' then jsonb_build_object('releasedMinor', released) end)::tekil.effect_preview
              from tekil.charge_posting(paid.source, paid.account_id, paid.collection_account_id, paid.amount_minor, captured, paid.currency) e
             where e.part = 'reservation' or captured > 0
            union all
            select row (paid.operation_id, 'provider_call', null, null, look.amount_minor, paid.currency, null,
                        jsonb_build_object('call', step_kind, 'provider', v.name))::tekil.effect_preview
              from tekil.provider v where v.provider_id = paid.provider_id and v.kind <> 'internal'))
        || jsonb_build_object('before', jsonb_build_object('status', paid.stage), 'releasedMinor', released,
               'after', jsonb_build_object('status', case when captured > 0 then 'Completed' else 'Canceled' end, 'capturedMinor', captured));
    look.warnings := case when look.effect @> '{"entries":[{"purpose":"suspense"}]}' then '["uses_suspense"]' else '[]' end::jsonb;
    return look;
end
$$;

-- Starts a capture or a cancellation, whose id is the request's. The request follows it to its end.
create or replace function tekil.run_step(held tekil.action_request, step_kind text, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    refusal constant text := tekil.start_step(held.request_id, held.operation_id, step_kind, held.amount_minor, posted_by, null,
        held.lease_holder);
begin
    return case when refusal is null then row ('executing', null, '{}')::tekil.action_run
                else row ('stale', 'object_state', jsonb_build_object('refusal', refusal))::tekil.action_run end;
end
$$;

-- The effect of sending a withdrawal that awaits approval, or of marking an Unknown one as paid or not paid.
-- The facts of an approval, which change meanwhile and are not hashed, have the balance and the merchant's latest withdrawals.
create or replace function tekil.preview_withdrawal(kind text, object_id text, amount_minor bigint) returns tekil.action_look
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    is_paid constant boolean := kind <> 'resolve_not_paid';
    look tekil.action_look;
    w tekil.withdrawal;
    m tekil.merchant;
begin
    select * into w from tekil.withdrawal x where x.withdrawal_id = tekil.uuid_of(object_id);
    select * into m from tekil.merchant x where x.merchant_id = w.merchant_id;
    look.code := case when w.withdrawal_id is null then 'no_such_object'
                      when case kind when 'send_withdrawal' then w.approval is distinct from 'pending' else w.status <> 'Unknown' end then 'object_state'
                      -- Not before its request exists: its claim and accept have checked this.
                      when kind = 'send_withdrawal' and (tekil.send_obstacle('withdrawal', w.withdrawal_id) is not null
                 or (select v.disabled from tekil.provider v where v.provider_id = w.provider_id))
                           and exists (select from tekil.action_request q where q.request_id = w.withdrawal_id) then 'object_state'
                      when amount_minor <> w.amount_minor then 'amount_invalid' end;
    look.facts := coalesce(tekil.outcome_facts(w.withdrawal_id), '{}');
    if look.code is not null then
        return look;
    end if;
    look.object_id := w.withdrawal_id::text;
    look.object_version := w.version;
    look.amount_minor := w.amount_minor;
    look.currency := w.currency;
    look.effect := tekil.effect_json(array(
            select row (e.*, null::jsonb)::tekil.effect_preview from unnest(tekil.withdrawal_effect(w, is_paid)) e
            union all
            select row (w.withdrawal_id, 'provider_call', null, null, w.amount_minor, w.currency, null,
                        jsonb_build_object('call', 'withdrawal', 'provider', v.name))::tekil.effect_preview
              from tekil.provider v where v.provider_id = w.provider_id and preview_withdrawal.kind = 'send_withdrawal'))
        || jsonb_build_object('details', jsonb_build_object('merchant', m.name, 'reference', w.reference, 'destination', w.destination),
               'before', jsonb_build_object('status', w.status, 'reservation', 'Active'),
               'after', case when is_paid then '{"status":"Completed","reservation":"Finalized"}'
                             else '{"status":"Failed","reservation":"Released"}' end::jsonb);
    if kind <> 'send_withdrawal' then
        look.warnings := case when tekil.may_be_under_way(w.withdrawal_id, not is_paid) then '["send_under_way"]' else '[]' end::jsonb;
        return tekil.with_evidence(look, w.withdrawal_id, kind);
    end if;
    look.warnings := '[]';
    look.facts := look.facts || jsonb_build_object(
        'availableMinor', (select b.available_minor from tekil.account_balance b where b.account_id = w.account_id),
        'recentWithdrawals', array(select x.withdrawal_id from tekil.withdrawal x
                                    where x.merchant_id = w.merchant_id and x.created_at < w.created_at order by x.created_at desc limit 10));
    return look;
end
$$;

-- Hands an approved withdrawal to the engines, and the request follows it to its end; or resolves an Unknown one, once no
-- request can still reach the provider.
create or replace function tekil.run_withdrawal(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome text;
begin
    if held.kind = 'send_withdrawal' then
        perform tekil.end_approval(held.request_id, 'approved', false);
        return row ('executing', null, '{}')::tekil.action_run;
    end if;
    outcome := tekil.end_unknown('withdrawal', held.object_id::uuid, case held.kind when 'resolve_paid' then 'paid' else 'not_paid' end,
                                 'request ' || held.request_id, posted_by, clock_timestamp());
    return row (case outcome when 'done' then 'executed' when 'not_unknown' then 'stale' end,
                case outcome when 'not_unknown' then 'object_state' when 'send_under_way' then outcome end, '{}')::tekil.action_run;
end
$$;
