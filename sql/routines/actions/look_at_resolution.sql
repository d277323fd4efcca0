-- needs: actions/outcome_facts actions/effect_json ledger/resolution_effect operations/may_be_under_way evidence/with_evidence stages/open_step stages/may_be_authorized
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
revoke all on function tekil.look_at_resolution(tekil.action_look, tekil.payment, text, bigint) from public;
