-- needs: people/uuid_of actions/look_at_reversal actions/look_at_resolution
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
revoke all on function tekil.preview_payment_action(text, text, bigint) from public;
