-- needs: bookings/is_retracted actions/action_handler console/reconciliation/case_evidence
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
    suggested jsonb;
begin
    if preview is null then
        look.code := 'no_such_kind';
        return look;
    end if;
    execute format('select l.* from (select $1, $2, $3, $4) a (kind, object_id, amount_minor, evidence), tekil.%s l', preview)
       into look using kind, object_id, amount_minor, evidence;
    -- These treat a charge as nobody's, so a payment that is suggested for it is contrary evidence.
    if look.code is null and kind in ('book_difference', 'close_case', 'return_charge') then
        suggested := console.case_evidence(look.object_id::bigint);
    end if;
    if suggested is not null then
        look.effect := look.effect || jsonb_build_object('contraryEvidence', jsonb_path_query_array(suggested, '$[*].recordId'));
        look.facts := coalesce(look.facts, '{}') || jsonb_build_object('evidence', suggested);
        look.warnings := look.warnings || '["match_suggested"]';
        -- An Unknown payment may still complete, which would post the same charge again.
        if kind = 'book_difference' and suggested @> '[{"status":"Unknown"}]' then
            look.code := 'contrary_evidence';
            look.facts := look.facts || '{"isSuggested":true}';
        end if;
    end if;
    if look.code is null and kind in ('book_difference', 'refund_charge') then
        if (select tekil.is_retracted(c) from tekil.reconciliation_case c where c.case_id = look.object_id::bigint and c.state = 'open') then
            look.effect := look.effect || '{"isRetracted":true}'; -- in the hash, so an earlier request becomes stale
            look.warnings := look.warnings || '["report_retracted"]';
        end if;
    end if;
    look.effect_hash := encode(sha256(convert_to(jsonb_build_object('form', 'tekil-effect-1', 'kind', kind,
        'object', look.object_id, 'version', look.object_version, 'amount', look.amount_minor, 'currency', look.currency,
        'effect', look.effect)::text, 'UTF8')), 'hex');
    return look;
end
$$;
revoke all on function tekil.look_at_action(text, text, bigint, jsonb) from public;
