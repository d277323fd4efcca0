-- A refund, capture, cancellation or withdrawal on its way through accept. merchant_key is null unless a merchant requested it.
do $$
begin
    if to_regtype('tekil.request_row') is null then
        create type tekil.request_row as (operation_id uuid, kind text, payment_id uuid, merchant_key text, requested_by text,
            account_id bigint, amount_minor bigint, currency text, description text, metadata text, refusal text, first_id uuid);
    end if;
end
$$;
