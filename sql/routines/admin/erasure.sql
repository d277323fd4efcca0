-- Erases a customer's personal data, and keeps the amounts and the ledger.

-- Erases a customer's id, the merchant's free texts and metadata, destinations and the provider's bodies,
-- after tekil.customer_erasure found nothing open.
-- An operation that has begun since is new data, and is left alone. Amounts, references and the audit log stay.
-- The keys become tombstones that never expire. A hash that covers such data goes, because a guess could be checked against it.
create or replace function tekil.erase_customer(merchant bigint, customer text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    data constant record := tekil.customer_data(merchant, customer);
    moment constant timestamptz := clock_timestamp();
    never constant timestamptz := '9999-01-01 00:00+00';
    no_hash constant bytea := decode(repeat('00', 32), 'hex');
    payments constant uuid[] := array(select p.operation_id from tekil.payment p
                                       where p.operation_id = any (data.payments) and p.completed_at is not null);
    refunds constant uuid[] := array(select f.refund_id from tekil.refund f
                                      where f.operation_id = any (payments) and f.status in ('Completed', 'Failed'));
    steps constant uuid[] := array(select s.operation_id from tekil.payment_step s
                                    where s.payment_id = any (payments) and s.operation_id <> s.payment_id and s.completed_at is not null);
    transfers constant uuid[] := array(select t.transfer_id from tekil.merchant_transfer t
                                        where t.merchant_id = merchant and (t.from_account_id = any (data.wallets) or t.to_account_id = any (data.wallets)));
    withdrawals constant uuid[] := array(select w.withdrawal_id from tekil.withdrawal w
                                          where w.merchant_id = merchant and w.account_id = any (data.wallets) and w.completed_at is not null);
    hashed constant uuid[] := steps || array(select f.refund_id from tekil.refund f where f.refund_id = any (refunds) and f.metadata is null);
    announced constant uuid[] := payments || withdrawals;
    operations uuid[] := payments || refunds || steps || transfers || withdrawals;
begin
    if data.wallets <> '{}' then
        operations := operations || array(select e.operation_id from tekil.key_event e
                                           where e.merchant_id = merchant and e.kind = 'claimed' and (e.facts ->> 'accountId')::bigint = any (data.wallets));
    end if;
    perform from tekil.idempotency_record r where r.operation_id = any (operations) order by r.merchant_id, r.idempotency_key for no key update;
    -- A payment's key that retention has freed gets its record back, unless a later payment has used it.
    -- The record starts live, so that it conflicts with a concurrent claim.
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status, provider_id,
        payment_type, invoice_id, invoice_is_number, amount_minor, currency, lease_epoch, created_at, completed_at, response_status,
        expires_at, account_id)
    select p.merchant_id, p.idempotency_key, p.operation_id, 0, no_hash, p.status, p.provider_id, p.payment_type, p.invoice_id,
           p.invoice_is_number, p.amount_minor, p.currency, 1, p.created_at, p.completed_at,
           case p.status when 'Completed' then 201 else 402 end, never, case p.source when 'account' then p.account_id end
      from tekil.payment p
     where p.operation_id = any (payments) and tekil.key_refusal(p.idempotency_key) is null
       and not exists (select from tekil.key_record(merchant, p.idempotency_key))
       and not exists (select from (select * from tekil.payment_by_key x where x.idempotency_key = p.idempotency_key offset 0) o
                        where o.merchant_id = merchant and o.created_at > p.created_at)
     order by p.idempotency_key
    on conflict do nothing;
    update tekil.idempotency_record r
       set shrunk_at = coalesce(r.shrunk_at, moment), expires_at = never, response_status = null, response_body = null,
           description = null, customer_id = null, payment_method = null,
           hash_version = case when r.operation_id = any (hashed) then r.hash_version else 0 end,
           request_hash = case when r.operation_id = any (hashed) then r.request_hash else no_hash end
     where r.operation_id = any (operations);
    update tekil.payment p set customer_id = null, description = null, metadata = null where p.operation_id = any (payments);
    update tekil.staged_payment s set saved_method = null, return_url = case when s.return_url is not null then '' end
     where s.payment_id = any (payments);
    update tekil.provider_error e set message = null where e.object_id = any (payments || refunds || withdrawals);
    -- The reason of an operator's refund is a code.
    update tekil.refund f set reason = null, metadata = null where f.refund_id = any (refunds) and f.merchant_key is not null;
    update tekil.merchant_transfer t set description = null, metadata = null where t.transfer_id = any (transfers);
    update tekil.withdrawal w set description = null, metadata = null, destination = null where w.withdrawal_id = any (withdrawals);
    update tekil.account a set owner_name = null where a.account_id = any (data.wallets);

    update tekil.stored_attempt a set request_body = case when a.request_body is not null then '' end, answer_body = null
     where a.operation_id = any (payments || refunds || steps || withdrawals);
    perform tekil.erase_events(operations);

    update tekil.outbox_message m set body = tekil.without_texts(m.body) where m.operation_id = any (announced) and m.body <> tekil.without_texts(m.body);
    update tekil.merchant_event m set body = tekil.without_texts(m.body) where m.operation_id = any (announced) and m.body <> tekil.without_texts(m.body);
    update tekil.webhook_delivery m set body = tekil.without_texts(m.body) where m.operation_id = any (announced) and m.body <> tekil.without_texts(m.body);
    update tekil.queue_message m set body = tekil.without_texts(m.body) where m.operation_id = any (announced) and m.body <> tekil.without_texts(m.body);

    -- The effect of a request names the holder of each account, and a wallet's holder is the customer id.
    update tekil.action_request q
       set effect = regexp_replace(q.effect::text,
                        '("(?:accountName|owner)": )' || regexp_replace(to_json(customer)::text, '([^[:alnum:]])', '\\\1', 'g'), '\1null', 'g')::jsonb,
           evidence = case when q.evidence ->> 'owner' = customer then q.evidence - 'owner' else q.evidence end
     where data.wallets <> '{}' and q.ended_at is not null
       and (q.kind in ('change_account', 'fund_account') and q.object_id = any (data.wallets::text[])
            or jsonb_path_query_array(q.effect, 'strict $.**.accountId', '{}', true) @> any (select to_jsonb(w) from unnest(data.wallets) w)
            or coalesce(q.evidence ->> 'accountId', q.evidence ->> 'defaultAccountId') = any (data.wallets::text[]));
    update tekil.action_request q set effect = jsonb_set(q.effect, '{details,destination}', 'null', false)
     where q.kind in ('send_withdrawal', 'resolve_paid', 'resolve_not_paid') and q.object_id = any (withdrawals::text[]) and q.ended_at is not null;
    update tekil.server_state set erased_at = moment;
    return jsonb_build_object('payments', cardinality(payments), 'refunds', cardinality(refunds), 'wallets', cardinality(data.wallets));
end
$$;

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
            select 1, case p.stage when 'AwaitingCustomer' then 'open_checkout' when 'Authorized' then 'open_hold'
                                   else 'open_payment' end, p.operation_id::text from tekil.payment p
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

-- What a merchant has stored under a customer id, which must match exactly: wallets, and payments that name the customer.
-- A payment that names nobody belongs to the customer whose wallet it debits or credits.
create or replace function tekil.customer_data(merchant bigint, customer text, out wallets bigint[], out payments uuid[])
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    wallets := array(select a.account_id from tekil.account a join tekil.merchant_account g on g.account_id = a.account_id
                      where a.is_wallet and a.owner_name = customer and g.merchant_id = merchant order by 1);
    payments := array(select p.operation_id from tekil.payment p where p.customer_id = customer and p.merchant_id = merchant);
    -- No index leads from an account to its payments, so this reads the table.
    if wallets <> '{}' then
        payments := payments || array(
            select p.operation_id from tekil.payment p
             where p.merchant_id = merchant and p.customer_id is null and (p.account_id = any (wallets) or p.collection_account_id = any (wallets)));
    end if;
end
$$;

-- A message without the customer's data: metadata, a reason, a description, a destination and a saved card.
-- The metadata goes first, because its names can be any of the others.
create or replace function tekil.without_texts(body text) returns text
    language sql immutable strict parallel safe
    return regexp_replace(tekil.without_metadata(body),
        ',"(?:reason|description|encryptedPaymentMethod)":"(?:[^"\\]|\\.)*"|,"destination":\{"token":"(?:[^"\\]|\\.)*"\}', '', 'g');
grant execute on function tekil.without_texts to tekil_engine;
