-- A response or a message without its metadata. A string cannot imitate the member, because its quotation marks are escaped.
create or replace function tekil.without_metadata(body text) returns text
    language sql immutable strict parallel safe
    return regexp_replace(body, ',"metadata":\{(?:"(?:[^"\\]|\\.)*"[:,]?)*\}', '');
revoke all on function tekil.without_metadata from public;
grant execute on function tekil.without_metadata to tekil_engine;
