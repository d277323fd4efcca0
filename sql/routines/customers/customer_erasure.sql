-- needs: customers/customer_data setup/setup_problem
-- Checks the erasure of a customer, like tekil.merchant_change does for other changes. `before` and `after` go to the audit log,
-- so they hold only counts. A problem has the `id` of the operation, wallet, dispute or case that is still open.
create or replace function tekil.customer_erasure(merchant bigint, customer text, out problem jsonb, out before jsonb, out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    data constant record := tekil.customer_data(merchant, customer);
    -- A top-up may be the only record of whose a wallet is.
    wallets constant bigint[] := data.wallets || array(
        select a.account_id from tekil.payment p join tekil.account a on a.account_id in (p.account_id, p.collection_account_id)
         where p.operation_id = any (data.payments) and a.is_wallet and a.owner_name is null);
    -- A wallet also answers for top-ups that name another customer.
    payments constant uuid[] := data.payments || array(
        select t.operation_id from tekil.ledger_entry e join tekil.ledger_transaction t on t.transaction_id = e.transaction_id
         where e.account_id = any (data.wallets) and t.operation_id is not null);
    operations constant uuid[] := payments || array(select w.withdrawal_id from tekil.withdrawal w where w.account_id = any (data.wallets))
                                           || array(select f.refund_id from tekil.refund f where f.operation_id = any (payments));
begin
    select tekil.setup_problem('customerId', o.problem) || jsonb_build_object('id', o.id) into problem
      from (select 1, case r.kind when 'withdrawal' then 'open_withdrawal' else 'open_payment' end, r.operation_id::text
              from tekil.idempotency_record r
             where r.status in ('Processing', 'Unknown') and r.kind <> 'account' and r.payment_id is null and r.merchant_id = merchant
               and (r.customer_id = customer or r.account_id = any (data.wallets) or r.credit_account_id = any (data.wallets))
            union all
            select 1, 'open_payment', p.operation_id::text from tekil.payment p
             where p.operation_id = any (data.payments) and p.completed_at is null
            union all
            select 2, 'open_refund', f.refund_id::text from tekil.refund f
             where f.operation_id = any (data.payments) and f.status in ('Processing', 'Unknown')
            union all
            select 3, 'open_request', q.request_id::text from tekil.action_request q
             where q.state in ('pending', 'approved', 'executing', 'unknown')
               and (q.operation_id = any (data.payments)
                    or q.object_id in (select w.withdrawal_id::text from tekil.withdrawal w where w.account_id = any (data.wallets))
                    or q.kind in ('change_account', 'fund_account') and q.object_id = any (data.wallets::text[]))
            union all
            select 4, 'open_debt', d.account_id::text from tekil.debt d where d.account_id = any (wallets)
            union all
            select 5, 'held_money', r.account_id::text from tekil.stored_reservation r
             where r.account_id = any (wallets) and r.is_indexed and r.status = 'Active' and r.holder = 'case'
            union all
            select 6, 'open_dispute', d.dispute_id::text from tekil.dispute d
             where d.operation_id = any (payments) and (d.status = 'open' or d.is_waiting)
            union all
            select 7, 'open_case', c.case_id::text from tekil.reconciliation_case c
             where (c.state = 'open' or c.is_refund_due) and (c.operation_id = any (operations) or c.subject = any (operations))) o (rank, problem, id)
     order by o.rank, o.id limit 1;
    if problem is null and data.payments = '{}' and data.wallets = '{}' then
        problem := tekil.setup_problem('customerId', 'no_customer');
    end if;
    before := jsonb_build_object('customerPayments', cardinality(data.payments), 'customerWallets', cardinality(data.wallets));
    after := '{"customerPayments":0,"customerWallets":0}';
end
$$;
revoke all on function tekil.customer_erasure(bigint, text) from public;
