-- One posting of a report or a statement. debit and credit are purposes of accounts, and collection is merchant_id's. A negative
-- amount posts the reverse. file_id is set if the amount comes from another file than the line. foreign_from is the day from which
-- a merchant's payouts may include this money, which is not the merchant's. The folder's README lists the parts.
do $$
begin
    if to_regtype('tekil.settlement_leg') is null then
        create type tekil.settlement_leg as (transaction_id uuid, part text, debit text, credit text, amount_minor bigint, currency text,
            source_date date, merchant_id bigint, payment_id uuid, line_id bigint, payout_id uuid, withdrawal_id uuid, file_id bigint,
            reference text, foreign_from date);
    end if;
end
$$;

create or replace function tekil.leg(part text, debit text, credit text, amount_minor bigint, currency text, source_date date,
    merchant_id bigint default null, payment_id uuid default null, line_id bigint default null, payout_id uuid default null,
    withdrawal_id uuid default null, file_id bigint default null, reference text default null, foreign_from date default null,
    id uuid default null) returns tekil.settlement_leg
    language sql immutable parallel safe
    return row (id, part, debit, credit, amount_minor, currency, source_date, merchant_id, payment_id, line_id, payout_id, withdrawal_id, file_id,
                reference, foreign_from)::tekil.settlement_leg;
revoke all on function tekil.leg from public;
