-- needs: people/uuid_of actions/look_at_reversal actions/look_at_resolution actions/look_at_limit actions/look_at_operator actions/look_at_settlement actions/look_at_match actions/look_at_arrival actions/look_at_write_off actions/look_at_closing actions/look_at_undoing actions/look_at_unmatching actions/preview_refund_resolution bookings/preview_booking
-- What an act would do, from rows alone, with the hash that binds whoever asks, decides and executes to the same.
-- The hash is SHA-256 of the text of one JSON object: PostgreSQL orders its members, and its numbers are whole.
create or replace function tekil.look_at_action(kind text, object_id text, amount_minor bigint, evidence jsonb)
    returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    paid tekil.payment;
begin
    if kind = 'change_limit' then
        look := tekil.look_at_limit(object_id, amount_minor);
    elsif kind = 'change_operator' then
        look := tekil.look_at_operator(object_id, evidence);
    elsif kind = 'apply_settlement' then
        look := tekil.look_at_settlement(object_id);
    elsif kind = 'force_match' then
        look := tekil.look_at_arrival(object_id, evidence);
        if look.object_id is null then
            look := tekil.look_at_match(object_id, evidence);
        end if;
    elsif kind in ('resolve_refunded', 'resolve_not_refunded') then
        look := tekil.preview_refund_resolution(object_id, kind = 'resolve_refunded', amount_minor);
    elsif kind = 'book_difference' then
        look := tekil.preview_booking(object_id, amount_minor);
    elsif kind = 'write_off' then
        look := tekil.look_at_write_off(object_id, amount_minor);
    elsif kind in ('return_charge', 'close_case') then
        look := tekil.look_at_closing(kind, object_id, amount_minor);
    elsif kind = 'undo_arrival' then
        look := tekil.look_at_undoing(object_id);
    elsif kind = 'undo_match' then
        look := tekil.look_at_unmatching(object_id);
    else
        look.operation_id := tekil.uuid_of(object_id);
        select * into paid from tekil.payment p where p.operation_id = look.operation_id;
        if not found then
            look.code := 'no_such_object';
            return look;
        end if;
        look.object_id := paid.operation_id::text;
        look.object_version := paid.version;
        look.currency := paid.currency;
        look := case kind when 'reverse_payment' then tekil.look_at_reversal(look, paid, amount_minor)
                          when 'resolve_charged' then tekil.look_at_resolution(look, paid, 'charged', amount_minor)
                          when 'resolve_not_charged' then tekil.look_at_resolution(look, paid, 'not_charged', amount_minor) end;
    end if;
    look.effect_hash := encode(sha256(convert_to(jsonb_build_object('form', 'tekil-effect-1', 'kind', kind,
        'object', look.object_id, 'version', look.object_version, 'amount', look.amount_minor, 'currency', look.currency,
        'effect', look.effect)::text, 'UTF8')), 'hex');
    return look;
end
$$;
revoke all on function tekil.look_at_action(text, text, bigint, jsonb) from public;
