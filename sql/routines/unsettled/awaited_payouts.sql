-- needs: clearing/posting/posted_leg ledger/account_balance
-- What providers that pay a merchant directly still hold, apart from reserves: their clearing balances, less the payouts in transit,
-- which have already lowered the merchant's balance. A debit in suspense has not lowered it, so it still counts.
create or replace function tekil.awaited_payouts(merchant bigint, of_currency text) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select sum(greatest((select b.available_minor from tekil.account_balance b where b.account_id = a.account_id) - t.amount_minor, 0)
                       + s.debit_minor)
              from tekil.provider v
              join tekil.account a on a.kind = 'system' and a.purpose = 'clearing' and a.provider_id = v.provider_id and a.currency = of_currency
             cross join lateral (
                 select coalesce(sum(l.debited_minor + c.foreign_minor - c.rounding_minor - c.posted_minor), 0) as amount_minor
                   from tekil.payout p join tekil.clearing_payout c using (payout_id)
                  cross join lateral (select coalesce(sum(x.amount_minor), 0) as debited_minor from tekil.posted_leg x
                                       where x.payout_id = p.payout_id and x.part = 'merchant_payout') l
                  where p.provider_id = v.provider_id and p.currency = of_currency and c.merchant_id = merchant
                    and c.posted_minor <> p.amount_minor) t
             cross join lateral (
                 select coalesce(sum(c.at_risk_minor), 0) as debit_minor from tekil.reconciliation_case c
                  where c.kind = 'suspense' and c.state = 'open' and c.provider_id = v.provider_id and c.currency = of_currency
                    and (c.facts ->> 'amountMinor')::bigint < 0) s
             where v.payout_merchant_id = merchant);
end
$$;
revoke all on function tekil.awaited_payouts from public;
