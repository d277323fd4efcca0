-- The public key that a secret is encrypted for; null if it is not encrypted. The format is that of core/base/sealed_box.h.
create or replace function tekil.sealed_for(secret bytea) returns bytea
    language sql immutable parallel safe
    return case when substr(secret, 1, 8) = '\x007365616c656431'::bytea and length(secret) > 88 then substr(secret, 9, 32) end;
revoke all on function tekil.sealed_for(bytea) from public;
grant execute on function tekil.sealed_for(bytea) to tekil_engine;
