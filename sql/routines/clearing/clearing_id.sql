-- The id of the transaction that posts a fee, a chargeback or a part of a payout. The same id cannot be posted twice.
create or replace function tekil.clearing_id(kind text, subject text) returns uuid
    language sql immutable parallel safe
    return md5('clearing ' || kind || ' ' || subject)::uuid;
revoke all on function tekil.clearing_id(text, text) from public;
grant execute on function tekil.clearing_id(text, text) to tekil_engine;
