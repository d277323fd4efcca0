-- An operation's outcome on its way through tekil.finish_operations. `was` and `becomes` are null if its lease is lost.
-- It is carried from statement to statement, because looking rows up in an array again is quadratic.
do $$
begin
    if to_regtype('tekil.finish_row') is null then
        create type tekil.finish_row as (arrival bigint, operation_id uuid, kind text, merchant_id bigint, idempotency_key text,
            amount_minor bigint, currency text, attempt int, outcome text, reference text, code text, http_status int, asked boolean,
            is_overtaken boolean, was text, becomes text, response_body text);
    end if;
end
$$;
