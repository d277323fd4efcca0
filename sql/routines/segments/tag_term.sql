-- The term for a filter that compares a text, such as ('currency', 'EUR'). A collision only makes a filter read more slices.
create or replace function tekil.tag_term(name text, value text) returns bigint
    language sql immutable
    return ('x' || left(md5(name || ':' || value), 15))::bit(60)::bigint;
revoke all on function tekil.tag_term from public;
