-- needs: actions/action_handler evidence/with_case_evidence
-- What an act would do, from rows alone, with the hash that binds whoever asks, decides and executes to the same.
-- The hash is SHA-256 of the text of one JSON object: PostgreSQL orders its members, and its numbers are whole.
create or replace function tekil.look_at_action(kind text, object_id text, amount_minor bigint, evidence jsonb)
    returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    preview text := (tekil.action_handler(kind)).preview;
begin
    if preview is null then
        look.code := 'no_such_kind';
        return look;
    end if;
    execute format('select l.* from (select $1, $2, $3, $4) a (kind, object_id, amount_minor, evidence), tekil.%s l', preview)
       into look using kind, object_id, amount_minor, evidence;
    if look.code is null and kind in ('book_difference', 'close_case', 'return_charge', 'refund_charge') then
        look := tekil.with_case_evidence(look, kind);
    end if;
    look.effect_hash := encode(sha256(convert_to(jsonb_build_object('form', 'tekil-effect-1', 'kind', kind,
        'object', look.object_id, 'version', look.object_version, 'amount', look.amount_minor, 'currency', look.currency,
        'effect', look.effect)::text, 'UTF8')), 'hex');
    return look;
end
$$;
revoke all on function tekil.look_at_action(text, text, bigint, jsonb) from public;
