-- needs: versions/without_member metadata/without_metadata
-- Appends members, each after a comma, to an object's JSON. A saved card stays last, where engines look for it.
-- A corrected object loses its advice to retry, which belongs to the original outcome.
create or replace function tekil.with_members(body text, members text) returns text
    language plpgsql immutable parallel safe
    set search_path = pg_catalog
as $$
declare
    card text;
begin
    if strpos(body, ',"encryptedPaymentMethod":') > 0 then
        card := substring(tekil.without_metadata(body) from ',"encryptedPaymentMethod":"(?:[^"\\]|\\.)*"');
        body := tekil.without_member(body, 'encryptedPaymentMethod');
    end if;
    if strpos(body, ',"correction":{') > 0 then
        body := tekil.without_member(body, 'retry');
    end if;
    return left(body, -1) || concat(members, card, '}');
end
$$;
revoke all on function tekil.with_members from public;
grant execute on function tekil.with_members to tekil_engine;
