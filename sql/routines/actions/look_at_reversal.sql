-- needs: holds/refund_room cost/payment_cost refunds/may_be_refunded actions/effect_json ledger/reversal_effect ledger/account_balance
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
revoke all on function tekil.look_at_reversal(tekil.action_look, tekil.payment, bigint) from public;
