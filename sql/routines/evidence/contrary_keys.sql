-- needs: evidence/indirect_evidence
-- The keys of the indirect evidence against resolving this operation with this action kind, or null if there is none.
-- They are hashed only if there are any, so a request without such evidence has the hash that earlier releases gave it.
create or replace function tekil.contrary_keys(subject tekil.outcome_subject, kind text) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select jsonb_agg(e -> 'key' order by (e ->> 'key') collate "C") from tekil.indirect_evidence(subject) e
             where case when kind = 'resolve_authorized' then e ->> 'source' <> 'absent_from_file' -- files do not list holds
                        else (e ->> 'supports' = 'happened') = (kind like 'resolve\_not\_%') end);
end
$$;
revoke all on function tekil.contrary_keys from public;
