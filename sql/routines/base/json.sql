-- Edits of stored JSON bodies. They work on the text, because a replayed response must keep its bytes.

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
grant execute on function tekil.with_members to tekil_engine;

-- An object's JSON without one of its string members. Metadata of the same name stays.
create or replace function tekil.without_member(body text, member text) returns text
    language sql immutable parallel safe
    return regexp_replace(body, '(,"metadata":\{(?:"(?:[^"\\]|\\.)*"[:,]?)*\})|,"' || member || '":"(?:[^"\\]|\\.)*"', '\1', 'g');
grant execute on function tekil.without_member to tekil_engine;

-- A response or a message without its metadata. A string cannot imitate the member, because its quotation marks are escaped.
create or replace function tekil.without_metadata(body text) returns text
    language sql immutable strict parallel safe
    return regexp_replace(body, ',"metadata":\{(?:"(?:[^"\\]|\\.)*"[:,]?)*\}', '');
grant execute on function tekil.without_metadata to tekil_engine;

-- An object's JSON with only the listed members, in their order and with their text.
create or replace function tekil.only_members(body text, names text[]) returns text
    language sql immutable strict parallel safe
    return (select '{' || coalesce(string_agg(to_json(m.key) || ':' || m.value, ',' order by m.place), '') || '}'
              from json_each(replace(body, '\u0000', '')::json) with ordinality m (key, value, place)
             where m.key = any (names));

-- A JSON text with the strings of a payment method masked, at any depth.
create or replace function tekil.mask_payment_method(body text) returns text
    language sql immutable parallel safe
    return case when strpos(body, '"token"') + strpos(body, '"customer"') + strpos(body, '"paymentMethod"') = 0 then body
    else regexp_replace(body, '("(?:token|customer|paymentMethod)"\s*:\s*)"(?:[^"\\]|\\.)*"', '\1"***"', 'g') end;
grant execute on function tekil.mask_payment_method(text) to tekil_engine;
