-- needs: evidence/outcome_subject
-- How the evidence contradicts resolving an operation with this action kind: provider_has_it, provider_lacks_it or null.
-- `direct` is its tekil.provider_evidence, and `contrary` its tekil.contrary_keys.
create or replace function tekil.evidence_conflict(subject tekil.outcome_subject, kind text, direct jsonb, contrary jsonb) returns text
    language sql immutable
    set search_path = pg_catalog
as $$
    select case when kind = 'resolve_authorized' then
                    case when contrary is not null or direct @? '$[*] ? (exists (@.fileId) || @.code != "pending")'
                              or subject.operation = 'cancellation' and direct is not null then 'provider_has_it' end
                when kind not like 'resolve\_not\_%' then case when contrary is not null then 'provider_lacks_it' end
                -- A report about a cancellation is no evidence of a charge.
                when contrary is not null or direct @? '$[*].fileId' or subject.operation <> 'cancellation' and direct is not null
                then 'provider_has_it' end
$$;
revoke all on function tekil.evidence_conflict from public;
