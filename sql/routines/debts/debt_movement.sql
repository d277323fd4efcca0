-- What a posting that cannot be declined takes from an account (negative) or returns to it, and why. The cause is the id
-- of the payment, refund, withdrawal or payout that it concerns. See tekil.reverse_write_offs.
do $$
begin
    if to_regtype('tekil.debt_movement') is null then
        create type tekil.debt_movement as (account_id bigint, cause uuid, amount_minor bigint);
    end if;
end
$$;

create or replace function tekil.debt_movement_of(account_id bigint, cause uuid, amount_minor bigint)
    returns tekil.debt_movement
    language sql immutable parallel safe
    return row (account_id, cause, amount_minor)::tekil.debt_movement;
revoke all on function tekil.debt_movement_of from public;

-- The cause of a posting from a report. A line that names no operation is its own cause.
create or replace function tekil.settlement_cause(payment uuid, withdrawal uuid, payout uuid, line bigint) returns uuid
    language sql immutable parallel safe
    return coalesce(payment, withdrawal, payout, md5('line ' || line::text)::uuid);
revoke all on function tekil.settlement_cause from public;
