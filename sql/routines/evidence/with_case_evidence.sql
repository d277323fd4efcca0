-- needs: actions/action_handler bookings/is_retracted console/reconciliation/case_evidence
-- Adds what speaks against ending a case to the preview. It is part of the hashed effect, so new evidence makes a request stale.
create or replace function tekil.with_case_evidence(look tekil.action_look, kind text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    -- The other actions treat the line as nobody's.
    candidates constant jsonb := case when kind <> 'refund_charge' then console.case_evidence(look.object_id::bigint) end;
    is_suggested constant boolean := candidates @> '[{"source":"suggested_payment"}]';
begin
    if candidates is not null then
        look.effect := look.effect || jsonb_build_object('contraryEvidence', jsonb_path_query_array(candidates, '$[*].recordId'));
        look.facts := coalesce(look.facts, '{}') || jsonb_build_object('evidence', candidates);
        look.warnings := look.warnings || jsonb_build_array(case when is_suggested then 'match_suggested' else 'similar_operation' end);
    end if;
    -- An Unknown operation may still complete, which would post the same money again.
    if kind = 'book_difference' and candidates @> '[{"status":"Unknown"}]' then
        look.code := 'contrary_evidence';
        look.facts := look.facts || jsonb_build_object(case when is_suggested then 'isSuggested' else 'isSimilar' end, true);
    elsif kind in ('book_difference', 'refund_charge')
          and (select tekil.is_retracted(c) from tekil.reconciliation_case c where c.case_id = look.object_id::bigint and c.state = 'open') then
        look.effect := look.effect || '{"isRetracted":true}';
        look.warnings := look.warnings || '["report_retracted"]';
    end if;
    return look;
end
$$;
revoke all on function tekil.with_case_evidence from public;
