-- A JSON text with the strings of a payment method masked, at any depth.
create or replace function tekil.mask_payment_method(body text) returns text
    language sql immutable parallel safe
    return case when strpos(body, '"token"') + strpos(body, '"customer"') + strpos(body, '"paymentMethod"') = 0 then body
    else regexp_replace(body, '("(?:token|customer|paymentMethod)"\s*:\s*)"(?:[^"\\]|\\.)*"', '\1"***"', 'g') end;
revoke all on function tekil.mask_payment_method(text) from public;
grant execute on function tekil.mask_payment_method(text) to tekil_engine;
