-- needs: disputes/dispute_differences debts/post_or_owe debts/reinstate_debt ledger/system_account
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
    accounts bigint[];
begin
    for leg in
        select d.dispute_id, d.currency, l.*
          from tekil.dispute_differences(paid) d
         cross join lateral (
               select case when a.status <> 'open' then d.amount_minor else least(0, greatest(d.amount_minor, -d.suspense_minor)) end as minor
                 from tekil.account a where a.account_id = paid.collection_account_id) s
         cross join lateral (values ('chargeback', null, d.amount_minor - s.minor), ('chargeback', 'suspense', s.minor),
                                    ('fee', 'fees', d.fee_minor)) l (kind, purpose, minor)
         where l.minor <> 0 order by l.kind, l.minor, d.dispute_id
    loop
        -- Before fees and suspense, as payments and tekil.post_clearing lock them.
        perform from tekil.account a where a.account_id in (paid.account_id, paid.collection_account_id) order by a.account_id for no key update;
        id := gen_random_uuid();
        accounts := array[case when leg.purpose is null then paid.collection_account_id else tekil.system_account(leg.purpose, leg.currency, null) end,
                          tekil.system_account('clearing', leg.currency, paid.provider_id)];
        if leg.minor < 0 then
            perform tekil.reinstate_debt(accounts[1], paid.operation_id, -leg.minor, posted_by) where leg.purpose is null;
            accounts := array[accounts[2], accounts[1]];
        end if;
        perform tekil.post_or_owe(id, leg.kind, accounts[1], accounts[2], abs(leg.minor), posted_by, paid.operation_id);
        insert into tekil.dispute_posting values (id, leg.dispute_id, paid.provider_id, leg.currency,
            case leg.kind when 'chargeback' then leg.minor else 0 end, case leg.purpose when 'suspense' then leg.minor else 0 end,
            case leg.kind when 'fee' then leg.minor else 0 end);
    end loop;
end
$$;
revoke all on function tekil.post_disputes(tekil.payment, text) from public;
