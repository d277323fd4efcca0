-- A message about a refund, as tekil.refund_json wrote it, without the merchant's reason.
create or replace function tekil.without_reason(body text) returns text
    language sql immutable strict parallel safe
    return regexp_replace(body, ',"reason":"(?:[^"\\]|\\.)*"', '');
revoke all on function tekil.without_reason(text) from public;
