-- needs: disputes/posts_disputes
-- What the ledger lacks of a payment's dispute records: the amounts that are posted without approval, and the fees of token
-- payments. A voided dispute always gets its postings back. A positive amount is money that the provider took.
create or replace function tekil.dispute_differences(paid tekil.payment)
    returns table (dispute_id uuid, currency text, amount_minor bigint, fee_minor bigint, suspense_minor bigint)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with own as (select * from tekil.dispute d where d.operation_id = (paid).operation_id),
    part (dispute_id, currency, amount_minor, fee_minor, suspense_minor) as (
        select d.dispute_id, d.currency, d.taken_minor, 0::bigint, 0::bigint from own d where d.currency = (paid).currency
        union all
        select d.dispute_id, d.fee_currency, 0, d.fee_minor, 0 from own d where (paid).source <> 'account'
        union all
        -- The line's fee was posted before it named a payment.
        select d.dispute_id, d.fee_currency, 0, -c.fee_minor, 0 from own d join tekil.clearing_line c on c.line_id = any (d.line_ids)
         where (paid).source <> 'account'
        union all
        select d.dispute_id, p.currency, -p.amount_minor, -p.fee_minor, p.suspense_minor from own d join tekil.dispute_posting p using (dispute_id))
    select p.dispute_id, p.currency,
           case when d.status = 'voided' or tekil.posts_disputes(paid, array(select x from tekil.dispute x where x.operation_id = (paid).operation_id))
                then sum(p.amount_minor) else 0 end::bigint, sum(p.fee_minor)::bigint, sum(p.suspense_minor)::bigint
      from part p join own d using (dispute_id) group by p.dispute_id, p.currency, d.status
$$;
revoke all on function tekil.dispute_differences(tekil.payment) from public;
grant execute on function tekil.dispute_differences(tekil.payment) to tekil_engine;
