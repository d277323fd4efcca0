-- needs: audit/audit_field payments/utc_text
-- What is hashed of a row of the audit log under its number: the encoding's version, then every column. core/base/audit_entry.cpp
-- has the same, and a test holds the two equal. Another encoding is another version, for rows with numbers to come.
create or replace function tekil.audit_bytes(number bigint, entry tekil.audit_log) returns bytea
    language sql stable parallel safe
    return tekil.audit_field('tekil-audit-1') || tekil.audit_field(number::text)
        || tekil.audit_field((entry).entry_id::text) || tekil.audit_field(tekil.utc_text((entry).at))
        || tekil.audit_field((entry).actor_kind) || tekil.audit_field((entry).actor_oid::text)
        || tekil.audit_field((entry).actor) || tekil.audit_field((entry).act) || tekil.audit_field((entry).subject)
        || tekil.audit_field((entry).client_action_id::text) || tekil.audit_field((entry).facts::text);
revoke all on function tekil.audit_bytes(bigint, tekil.audit_log) from public;
grant execute on function tekil.audit_bytes(bigint, tekil.audit_log) to tekil_engine;
