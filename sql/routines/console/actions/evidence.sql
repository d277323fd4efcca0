-- needs: console/people/reads_customers people/caller
-- A file that was attached as evidence, by its SHA-256. No row for who may not see it, or where there is none.
create function console.evidence(sha256 text)
    returns table (name text, media_type text, content bytea, attached_by text, at_us bigint)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select f.name, f.media_type, f.content, o.login, (extract(epoch from f.at) * 1000000)::bigint
      from tekil.evidence_file f join tekil.operator o on o.operator_id = f.attached_by
     where f.sha256 = evidence.sha256 and not coalesce((tekil.caller()).disabled, true)
       and (console.reads_customers() or f.attached_by = (tekil.caller()).operator_id)
$$;
revoke all on function console.evidence(text) from public;
grant execute on function console.evidence(text) to tekil_operations, tekil_auditor, tekil_admin;
