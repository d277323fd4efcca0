-- needs: disputes/dispute_fee_purpose clearing/posting/owner_account disputes/dispute_differences disputes/dispute_source ledger/post_dated days/time_in_day ledger/system_account
-- Posts what the ledger lacks of a payment's disputes. The account that the payment credited pays, and owes what it lacks.
-- Suspense stands in for a closed account, and is repaid first on a win. The caller holds the payment.
create or replace function tekil.post_disputes(paid tekil.payment, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    leg record;
    id uuid;
    source record;
    accounts bigint[];
begin
    for leg in
        select d.dispute_id, d.currency, l.*
          from tekil.dispute_differences(paid) d
         cross join lateral (
               select case when a.status <> 'open' then d.amount_minor else least(0, greatest(d.amount_minor, -d.suspense_minor)) end as minor
                 from tekil.account a where a.account_id = paid.collection_account_id) s
         cross join lateral (values ('chargeback', null, d.amount_minor - s.minor), ('chargeback', 'suspense', s.minor),
                                    ('fee', tekil.dispute_fee_purpose(paid, d.currency), d.fee_minor)) l (kind, purpose, minor)
         where l.minor <> 0 order by l.kind, l.minor, d.dispute_id
    loop
        -- Before fees and suspense, as payments and tekil.lock_accounts lock them.
        perform from tekil.account a where a.account_id in (paid.account_id, paid.collection_account_id) order by a.account_id for no key update;
        id := gen_random_uuid();
        accounts := array[case when leg.purpose is null then paid.collection_account_id
                               else tekil.owner_account(leg.purpose, leg.currency, null, paid.merchant_id) end,
                          tekil.system_account('clearing', leg.currency, paid.provider_id)];
        if leg.minor < 0 then
            accounts := array[accounts[2], accounts[1]];
        end if;
        select * into source from tekil.dispute_source(paid.operation_id, leg.minor);
        perform tekil.post_dated(array[row (id, leg.kind, paid.operation_id, null, posted_by)::tekil.transaction_row],
            array[row (id, 'entry', 1, accounts[1], -abs(leg.minor), leg.currency, null),
                  row (id, 'entry', 2, accounts[2], abs(leg.minor), leg.currency, null)]::tekil.effect_row[],
            case when source.day is null then clock_timestamp() else tekil.time_in_day(source.day) end,
            array[tekil.debt_movement_of(accounts[1], paid.operation_id, -abs(leg.minor)),
                  tekil.debt_movement_of(accounts[2], paid.operation_id, abs(leg.minor))]);
        insert into tekil.dispute_posting values (id, leg.dispute_id, paid.provider_id, leg.currency,
            case leg.kind when 'chargeback' then leg.minor else 0 end, case leg.purpose when 'suspense' then leg.minor else 0 end,
            case leg.kind when 'fee' then leg.minor else 0 end, source.line_id, source.day);
    end loop;
    insert into tekil.clearing_change select paid.operation_id where found;
end
$$;
revoke all on function tekil.post_disputes(tekil.payment, text) from public;
