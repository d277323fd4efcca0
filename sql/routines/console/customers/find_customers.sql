-- needs: console/customers/shown_customer console/payments/payments_known_as customers/customer_of storage/key_record payments/payment_by_key
-- Up to 8 customers that an id leads to, each with an anchor for tekil.customer_of. is_named: the text is the customer id, as given or
-- in upper or lower case. The merchants of a customer id are taken from its first and last 2,000 payments, and the customers of an
-- account that is no wallet from its last 50 entries.
create function console.find_customers(wanted text) returns table (anchor text, merchant text, customer_id text, is_named boolean)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
    set enable_seqscan = off
as $$
#variable_conflict use_column
declare
    id constant uuid := tekil.uuid_of(wanted);
    number constant bigint := substring(wanted from '^#?([0-9]{1,18})$')::bigint;
    names constant text[] := array(select distinct unnest(array[wanted, upper(wanted collate "C"), lower(wanted collate "C")] collate "default"));
    case_subject constant uuid := (select k.subject from tekil.reconciliation_case k where k.case_id = number);
    payments uuid[];
    accounts bigint[];
begin
    payments := array(select p.operation_id from tekil.payment p where p.operation_id = id)
        || array(select p.operation_id from tekil.payment_by_key p where p.idempotency_key = wanted limit 20)
        || array(select p.operation_id from tekil.payment p where p.invoice_id = wanted limit 20);
    if cardinality(payments) = 0 then -- as on the Payments page, because it takes longer than everything else
        payments := array(select k.operation_id from console.payments_known_as(wanted) k limit 20);
    end if;
    payments := payments || case_subject
        || array(select f.operation_id from tekil.merchant m
                  cross join lateral (select x.operation_id from tekil.refund x
                                       where x.merchant_id = m.merchant_id and x.merchant_key = wanted and not x.key_reused offset 0) f)
        || array(select d.operation_id from tekil.dispute d where d.dispute_id = id or d.reference = wanted)
        || array(select t.operation_id
                   from tekil.account a
                  cross join lateral (select x.transaction_id from tekil.ledger_entry x where x.account_id = a.account_id
                                       order by x.posted_at desc limit 50) e
                  cross join lateral (select x.operation_id from tekil.ledger_transaction x where x.transaction_id = e.transaction_id offset 0) t
                  where a.account_id = number and a.kind = 'customer' and not a.is_wallet);
    accounts := array[number]
        || array(select (k.facts ->> 'accountId')::bigint from tekil.reconciliation_case k where k.case_id = number and k.kind = 'debt')
        || array(select r.account_id from tekil.merchant m, tekil.key_record(m.merchant_id, wanted) r where r.kind = 'account')
        || array(select w.account_id from tekil.withdrawal w
                  where w.withdrawal_id in (id, case_subject) or w.idempotency_key = wanted or w.reference = wanted
                     or w.provider_reference = wanted limit 20)
        || array(select unnest(array[t.from_account_id, t.to_account_id]) from tekil.merchant_transfer t
                  where t.transfer_id = id or t.idempotency_key = wanted or t.reference = wanted limit 20);
    return query
    with anchors (anchor, rank) as (
        select 'payment/' || p, 1 from unnest(payments) p where p is not null
        union all
        select 'account/' || a, 2 from unnest(accounts) a where a is not null
        union all
        (select distinct on (n, p.merchant_id) 'payment/' || p.operation_id, 3 from unnest(names) n
          cross join lateral ((select x.operation_id, x.merchant_id, x.created_at from tekil.payment x where x.customer_id = n
                                order by x.customer_id desc, x.created_at desc, x.operation_id desc limit 2000)
                              union all
                              (select x.operation_id, x.merchant_id, x.created_at from tekil.payment x where x.customer_id = n
                                order by x.customer_id, x.created_at, x.operation_id limit 2000)) p
          order by n, p.merchant_id, p.created_at desc)
        union all
        (select 'account/' || a.account_id, 4 from tekil.account a where a.is_wallet and a.owner_name = any (names) limit 100))
    select f.anchor, m.name, console.shown_customer(f.customer_id), f.customer_id = any (names)
      from (select distinct on (c.merchant_id, c.customer_id) a.anchor, a.rank, c.merchant_id, c.customer_id
              from anchors a cross join lateral tekil.customer_of(a.anchor) c order by c.merchant_id, c.customer_id, a.rank, a.anchor desc) f
      join tekil.merchant m on m.merchant_id = f.merchant_id
     order by f.customer_id <> all (names), f.rank, m.name limit 8;
end
$$;
revoke all on function console.find_customers(text) from public;
grant execute on function console.find_customers(text) to tekil_support, tekil_auditor, tekil_admin;
