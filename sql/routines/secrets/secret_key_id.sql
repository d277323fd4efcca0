-- needs: setup/sealed_for
-- The id of the key that a secret or a card token is encrypted with; null if it is not encrypted.
-- The formats are those of core/base/sealed_box.h.
create or replace function tekil.secret_key_id(value bytea) returns text
    language sql immutable parallel safe
    return coalesce(encode(substr(tekil.sealed_for(value), 1, 8), 'hex'),
                    case when substr(value, 1, 11) = 'encrypted1:' then encode(substr(value, 12, 16), 'escape') end);
revoke all on function tekil.secret_key_id(bytea) from public;
grant execute on function tekil.secret_key_id(bytea) to tekil_engine;
