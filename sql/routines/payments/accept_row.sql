-- A new payment on its way through tekil.accept_claims. send_before is set if it gets its first attempt.
-- It is carried from statement to statement, because looking rows up in an array again is quadratic.
do $$
begin
    if to_regtype('tekil.accept_row') is null then
        create type tekil.accept_row as (arrival bigint, operation_id uuid, source text, account_id bigint, amount_minor bigint,
            currency text, send_before timestamptz, stores_attempt boolean, decline_code text);
    end if;
end
$$;
