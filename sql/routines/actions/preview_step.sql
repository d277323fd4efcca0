-- needs: people/uuid_of actions/effect_json ledger/charge_posting stages/step_refusal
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
revoke all on function tekil.preview_step from public;
