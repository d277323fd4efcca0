-- needs: customers/without_texts
-- A short digest of an event's data. It is the same with and without the envelope, and after an erasure.
create or replace function tekil.event_digest(body text) returns text
    language plpgsql immutable parallel safe
    set search_path = pg_catalog
as $$
begin
    return to_hex(hashtextextended(rtrim(tekil.without_texts(regexp_replace(body, '^\{"type":[^{]*', '')), '}'), 0));
end
$$;
revoke all on function tekil.event_digest from public;
grant execute on function tekil.event_digest to tekil_engine;
