-- needs: metadata/without_metadata
-- A message without the customer's data: metadata, a reason, a description, a destination and a saved card.
-- The metadata goes first, because its names can be any of the others.
create or replace function tekil.without_texts(body text) returns text
    language sql immutable strict parallel safe
    return regexp_replace(tekil.without_metadata(body),
        ',"(?:reason|description|encryptedPaymentMethod)":"(?:[^"\\]|\\.)*"|,"destination":\{"token":"(?:[^"\\]|\\.)*"\}', '', 'g');
revoke all on function tekil.without_texts from public;
grant execute on function tekil.without_texts to tekil_engine;
