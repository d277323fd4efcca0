-- needs: console/version payments/utc_text
-- The last seal of the audit log, for consoles to keep: a log that later lacks this number with this hash was cut or
-- written anew. Null before the first seal.
create function console.audit_head() returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select jsonb_build_object('number', s.last_number, 'hash', encode(s.head, 'hex'), 'sealedAt', tekil.utc_text(s.sealed_at),
               'keyId', s.key_id, 'signature', encode(s.signature, 'hex'))
      from tekil.audit_seal s order by s.last_number desc limit 1
$$;
revoke all on function console.audit_head() from public;
grant execute on function console.audit_head() to tekil_support, tekil_auditor, tekil_admin;
