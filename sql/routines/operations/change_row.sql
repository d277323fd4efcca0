-- What a kind reports to tekil.record_changes. The subject is Payment, Refund or Withdrawal; its owner is the payment or withdrawal
-- that numbers its messages. Each part is optional: a state change (was), a message (sequence), and an event (facts) in the history of the
-- owner's key and of own_key.
do $$
begin
    if to_regtype('tekil.change_row') is null then
        create type tekil.change_row as (subject text, id uuid, owner_id uuid,
            was text, becomes text, version bigint, cause text, reference text,
            sequence int, message text, body text,
            merchant_id bigint, owner_key text, own_key text, facts jsonb);
    end if;
end
$$;
