-- The names that banks have for operations: order numbers, authorization codes and further references.
--
-- Search and the matching of settlement lines share this lookup. An order number is derived from the operation's id,
-- so it also finds an operation whose response was lost. The others come with a response, and banks reuse them: a
-- caller that moves money must also compare the amount and the time.

-- The operations that have this name. known_by is order_number, provider_reference, other_reference or
-- authorization_code. A payment's own reference has no index; tekil.payments_with_references finds that.
-- It has no settings of its own, so that statements inline it.
create or replace function tekil.operations_known_as(name text) returns table (operation_id uuid, known_by text)
    language sql stable
begin atomic
    select o.operation_id, 'order_number' from tekil.operation_of_order(name) o
    union all
    select f.refund_id, 'provider_reference' from tekil.refund f where f.provider_reference = name
    union all
    -- The latest only, because a six-digit code recurs about once in a million payments. A further reference of so
    -- many operations may be a batch number. It names none, since a caller could take it for unique among these.
    select b.operation_id, case when b.is_authorization_code then 'authorization_code' else 'other_reference' end
      from (select l.*, count(*) over () as found
              from (select x.operation_id, x.is_authorization_code from tekil.bank_reference x
                     where x.reference = name order by x.operation_id desc limit 16) l) b
     where b.found < 16 or b.is_authorization_code;
end;
grant execute on function tekil.operations_known_as to tekil_engine;

-- The operation with this order number. Statements inline it too.
create or replace function tekil.operation_of_order(number text) returns table (operation_id uuid, provider_id bigint)
    language sql stable
begin atomic
    select o.operation_id, o.provider_id
      from (select tekil.id_prefix_of_order(number) as prefix offset 0) n
     cross join lateral (
           select x.operation_id, x.provider_id from tekil.operation x
            where n.prefix is not null
              and x.operation_id between (n.prefix || '0000000')::uuid and (n.prefix || 'fffffff')::uuid limit 1) o;
end;
grant execute on function tekil.operation_of_order to tekil_engine;

-- The first 25 hexadecimal digits of the id that an order number was made from (core/providers/order_number.h).
-- Null if the text is no order number.
create or replace function tekil.id_prefix_of_order(number text) returns text
    language sql immutable parallel safe
return case when length(number) = 20 and number ~* '^[0-9A-HJKMNP-TV-Z]+$' and octet_length(number) = 20 then
    translate(upper(number collate "C"), 'GHJKMNPQRSTVWXYZ', '0123456789ABCDEF')
    || lpad(to_hex(translate(upper(number collate "C"), '0123456789ABCDEFGHJKMNPQRSTVWXYZ',
                             '00000000000000001111111111111111')::bit(20)::int), 5, '0') end;
grant execute on function tekil.id_prefix_of_order to tekil_engine;

-- The order number of a request to a gateway, or null. It is the second member, and the first has a fixed length.
create or replace function tekil.order_number_in(request text) returns text
    language sql immutable parallel safe
return case when substr(request, 55, 15) = '"orderNumber":"' then substr(request, 70, 20) end;
grant execute on function tekil.order_number_in to tekil_engine;

-- The order number that an operation was sent with. Null if its requests had none, or have been purged.
create or replace function tekil.sent_order_number(id uuid) returns text
    language sql stable
return coalesce((select p.order_number from tekil.payment p where p.operation_id = id),
                (select max(tekil.order_number_in(a.request_body)) from tekil.stored_attempt a
                  where a.operation_id = id));

-- The authorization code of a payment, refund or withdrawal. A hold's comes before that of its capture.
create or replace function tekil.authorization_code(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select b.reference from tekil.bank_reference b
             where b.object_id = id and b.is_authorization_code order by b.operation_id, b.reference limit 1);
end
$$;
grant execute on function tekil.authorization_code to tekil_engine;

-- Adds the authorization code to the response of an operation that has just succeeded, if its merchant has API
-- version 2. Returns the response, which is stored so that replays have the same bytes.
create or replace function tekil.respond_with_authorization_code(id uuid, response text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    member constant text := ',"authorizationCode":' || to_json(tekil.authorization_code(id));
    stored text;
begin
    update tekil.idempotency_record r set response_body = tekil.with_members(response, member)
     where r.operation_id = id and r.response_status = 201 and member is not null
       and (select m.api_version from tekil.merchant m where m.merchant_id = r.merchant_id) > 1
    returning r.response_body into stored;
    return coalesce(stored, response);
end
$$;
grant execute on function tekil.respond_with_authorization_code to tekil_engine;
