-- needs: actions/outcome_facts cost/extra_refund_entries people/uuid_of actions/effect_json ledger/reversal_effect evidence/with_evidence operations/may_be_under_way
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
revoke all on function tekil.preview_refund_resolution(text, boolean, bigint) from public;
