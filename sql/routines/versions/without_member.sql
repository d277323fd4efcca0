-- An object's JSON without one of its string members. Metadata of the same name stays.
create or replace function tekil.without_member(body text, member text) returns text
    language sql immutable parallel safe
    return regexp_replace(body, '(,"metadata":\{(?:"(?:[^"\\]|\\.)*"[:,]?)*\})|,"' || member || '":"(?:[^"\\]|\\.)*"', '\1', 'g');
revoke all on function tekil.without_member from public;
grant execute on function tekil.without_member to tekil_engine;
