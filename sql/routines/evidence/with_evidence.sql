-- needs: evidence/provider_evidence evidence/contrary_keys evidence/evidence_conflict evidence/outcome_evidence
-- Binds a resolution's effect to the evidence, so that new contrary evidence changes its hash, and adds all evidence to its facts.
-- A resolution that denies the money has moved is refused while an unapplied file lists it.
create or replace function tekil.with_evidence(look tekil.action_look, id uuid, kind text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    subject constant tekil.outcome_subject := (select s from tekil.outcome_subject s where s.id = with_evidence.id);
    direct constant jsonb := tekil.provider_evidence(subject.open_id);
    contrary constant jsonb := tekil.contrary_keys(subject, kind);
    bound constant jsonb := jsonb_strip_nulls(jsonb_build_object('providerEvidence', direct, 'contraryEvidence', contrary));
begin
    look.effect := look.effect || bound;
    look.facts := look.facts || bound || jsonb_build_object('evidence', tekil.outcome_evidence(id), 'operation', subject.operation);
    look.warnings := look.warnings || to_jsonb(array_remove(array[tekil.evidence_conflict(subject, kind, direct, contrary)], null));
    if (kind like 'resolve\_not\_%' or kind = 'resolve_authorized') and direct @> '[{"unapplied":true}]' then
        look.code := 'contrary_evidence';
    end if;
    return look;
end
$$;
revoke all on function tekil.with_evidence(tekil.action_look, uuid, text) from public;
