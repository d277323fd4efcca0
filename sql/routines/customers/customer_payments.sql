-- The customer's payments of a period, each with its place on the timeline. No index leads from a wallet to its payments, so one
-- without a customer id is found by its ledger entry, or while it is open. A failed one is not found.
create or replace function tekil.customer_payments(c tekil.customer, since timestamptz, until timestamptz)
    returns table (paid tekil.payment, at timestamptz)
    language plpgsql stable rows 200
    set search_path = pg_catalog
    set jit = off
    set enable_seqscan = off
as $$
begin
    -- "+ 0" keeps the planner off the merchant's index.
    return query
    select p, p.created_at from tekil.payment p
     where p.customer_id = c.customer_id and p.merchant_id + 0 = c.merchant_id and p.created_at between since and until;
    if c.wallets = '{}' then
        return;
    end if;
    return query
    select p.paid, min(x.at)
      from (select t.operation_id, e.posted_at as at from unnest(c.wallets) w
             cross join lateral (select y.transaction_id, y.posted_at from tekil.ledger_entry y
                                  where y.account_id = w and y.posted_at between since and until offset 0) e
             cross join lateral (select y.operation_id from tekil.ledger_transaction y
                                  where y.transaction_id = e.transaction_id and y.kind in ('charge', 'resolution') offset 0) t
            union all
            select r.operation_id, r.created_at
              from (select y.* from tekil.idempotency_record y where y.status in ('Processing', 'Unknown') offset 0) r
             where (r.account_id = any (c.wallets) or r.credit_account_id = any (c.wallets)) and r.created_at between since and until) x
     cross join lateral (select y as paid from tekil.payment y where y.operation_id = x.operation_id offset 0) p
     where (p.paid).customer_id is null and (p.paid).merchant_id = c.merchant_id
     group by p.paid;
end
$$;
revoke all on function tekil.customer_payments(tekil.customer, timestamptz, timestamptz) from public;
