-- Whose account bears a payment's dispute fees: `collection` or `fees`. Once one is posted, that account stays, so a returned fee
-- goes to whoever paid it. A merchant who keeps the payment's currency has no account for a fee in another.
create or replace function tekil.dispute_fee_purpose(paid tekil.payment, fee_currency text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case when coalesce(
               (select bool_and(a.purpose <> 'fees')
                  from tekil.dispute d join tekil.dispute_posting p using (dispute_id)
                 cross join lateral (select * from tekil.ledger_entry x where x.transaction_id = p.transaction_id offset 0) e
                  join tekil.account a on a.account_id = e.account_id
                 where d.operation_id = (paid).operation_id and p.fee_minor <> 0 and p.currency = fee_currency),
               v.merchant_pays_fees and (fee_currency = (paid).currency or v.payout_merchant_id is not null)) then 'collection' else 'fees' end
      from tekil.provider v where v.provider_id = (paid).provider_id
$$;
revoke all on function tekil.dispute_fee_purpose from public;
