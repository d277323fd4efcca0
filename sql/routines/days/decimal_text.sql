-- Minor units as a decimal number with a point, such as 12.50. Unlike tekil.amount_text, it takes sums beyond 64 bits.
create or replace function tekil.decimal_text(minor numeric, exponent int) returns text
    language sql immutable
return (minor * ('1e-' || exponent::text)::numeric)::text;
revoke all on function tekil.decimal_text(numeric, int) from public;
