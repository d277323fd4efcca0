-- needs: evidence/provider_evidence
-- Adds the provider's evidence to a resolution's effect, so that approvers see it and new evidence changes the hash.
-- A resolution that denies the operation is refused while an unapplied file lists it.
create or replace function tekil.with_evidence(look tekil.action_look, id uuid, denies boolean) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    evidence constant jsonb := tekil.provider_evidence(id);
begin
    if evidence is null then
        return look;
    end if;
    look.facts := look.facts || jsonb_build_object('providerEvidence', evidence);
    look.effect := look.effect || jsonb_build_object('providerEvidence', evidence);
    if denies then
        look.warnings := look.warnings || '["provider_has_it"]';
        look.code := case when evidence @> '[{"unapplied":true}]' then 'contrary_evidence' end;
    end if;
    return look;
end
$$;
revoke all on function tekil.with_evidence(tekil.action_look, uuid, boolean) from public;
