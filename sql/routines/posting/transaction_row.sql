-- A transaction for tekil.post. Its effects carry its id. One that only reserves has the kind that it will post later.
do $$
begin
    if to_regtype('tekil.transaction_row') is null then
        create type tekil.transaction_row as (transaction_id uuid, kind text, payment_id uuid, description text, posted_by text);
    end if;
end
$$;
