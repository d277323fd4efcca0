-- The card scheme of a BIN, by which acquirers split their payouts. Null if it is none of these.
create or replace function tekil.card_scheme(bin text) returns text
    language sql immutable parallel safe
    return case left(bin, 1) when '4' then 'visa' when '5' then 'mastercard' when '2' then 'mastercard' when '9' then 'troy'
                             when '3' then 'amex' end;
revoke all on function tekil.card_scheme(text) from public;
grant execute on function tekil.card_scheme(text) to tekil_engine;
