-- needs: holds/send_obstacle accounts/account_problem setup/may_use_provider actions/effect_json actions/outcome_facts evidence/with_evidence ledger/account_balance operations/may_be_under_way people/uuid_of withdrawals/withdrawal_effect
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
revoke all on function tekil.preview_withdrawal from public;
