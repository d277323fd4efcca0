-- A customer's history across payments, wallets and keys.

-- The customer of the record "payment/ID" or "account/NUMBER": one merchant's customer id, with its wallets. The console names a
-- customer by such a record, so the id need not leave the database. All null if the record names nobody, as after an erasure.
-- As in tekil.customer_data, a payment without a customer id belongs to the holder of its wallet.
create or replace function tekil.customer_of(anchor text) returns tekil.customer
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    c tekil.customer;
begin
    if anchor ~ '^account/[0-9]{1,18}$' then
        select g.merchant_id, a.owner_name into c.merchant_id, c.customer_id
          from tekil.account a cross join tekil.merchant m
         cross join lateral (select x.* from tekil.merchant_account x where x.merchant_id = m.merchant_id and x.account_id = a.account_id offset 0) g
         where a.account_id = substr(anchor, 9)::bigint and a.is_wallet order by g.granted_at limit 1;
    else
        select p.merchant_id, coalesce(p.customer_id, (
                   select a.owner_name from tekil.account a where a.account_id in (p.account_id, p.collection_account_id) and a.is_wallet
                    order by a.account_id <> p.account_id limit 1))
          into c.merchant_id, c.customer_id
          from tekil.payment p where p.operation_id = tekil.uuid_of(substring(anchor from '^payment/(.*)$'));
    end if;
    if c.customer_id is null then
        return null;
    end if;
    c.wallets := array(select a.account_id from tekil.account a
                        where a.is_wallet and a.owner_name = c.customer_id
                          and exists (select from tekil.merchant_account g where g.merchant_id = c.merchant_id and g.account_id = a.account_id offset 0)
                        order by 1);
    return c;
end
$$;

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

-- The payments created in [since, until) of the customer with this id: as it is given, in upper case or in lower case.
-- It has no SET clause, so that it is inlined.
create or replace function tekil.customer_payments_between(customer text, since timestamptz, until timestamptz)
    returns table (operation_id uuid, created_at timestamptz)
    language sql stable
as $$
    select p.operation_id, p.created_at from tekil.payment p
     where p.customer_id = any (array[customer, pg_catalog.upper(customer collate "C"), pg_catalog.lower(customer collate "C")] collate "default")
       and p.created_at >= since and p.created_at < until
$$;

-- Where the recent part of a customer's history begins, which the customer page reads whole: 500 payments or wallet entries back.
create or replace function tekil.customer_recent(c tekil.customer) returns timestamptz
    language sql stable
    return tekil.customer_edge(c, 'infinity', true, 500);

-- How far from `start` one can go, back or forward in time, until the customer has `most` payments, or a wallet that many entries,
-- transfers or withdrawals. Infinite if there are fewer. This bounds every read of a customer's history.
create or replace function tekil.customer_edge(c tekil.customer, start timestamptz, goes_back boolean, most bigint) returns timestamptz
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
    set enable_sort = off
as $$
declare
    -- Arguments: a table, its index's two columns, the first one's value, a condition. "= any" keeps that column in the sort order,
    -- so that the planner cannot take an index by time alone, where one customer's rows may be far apart.
    nth constant text := format('(select %%3$s from tekil.%%1$s where %%2$s = any (array[%%4$s]) and %%5$s and %%3$s %1$s $4 '
                                'order by %%2$s %2$s, %%3$s %2$s offset $5 - 1 limit 1)',
                                case when goes_back then '<' else '>' end, case when goes_back then 'desc' else 'asc' end);
    edges timestamptz[];
begin
    execute 'select array[' || format(nth, 'payment', 'customer_id', 'created_at', '$2', 'merchant_id = $1') || ']'
        || case when c.wallets = '{}' then '' else ' || array(select unnest(array[' || concat_ws(', ',
               format(nth, 'ledger_entry', 'account_id', 'posted_at', 'w', 'true'),
               format(nth, 'withdrawal', 'account_id', 'created_at', 'w', 'true'),
               format(nth, 'merchant_transfer', 'from_account_id', 'created_at', 'w', 'true'),
               format(nth, 'merchant_transfer', 'to_account_id', 'created_at', 'w', 'true')) || ']) from unnest($3) w)' end
       into edges using c.merchant_id, c.customer_id, c.wallets, start, most;
    return (select case when goes_back then coalesce(max(e), '-infinity') else coalesce(min(e), 'infinity') end from unnest(edges) e);
end
$$;

-- The rows of a customer's timeline that an index finds by time: payments with their repeated requests, transfers and withdrawals.
-- Payments before `recent` bring their refunds, disputes and cases along, in the payment's place.
create or replace function tekil.customer_events(c tekil.customer, since timestamptz, until timestamptz, recent timestamptz)
    returns setof tekil.customer_event
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
    set enable_seqscan = off
as $$
begin
    return query
    select e.* from tekil.customer_payments(c, since, until) p
     cross join lateral (select (p.paid).*) x
     cross join lateral (
        select 'payment/' || x.operation_id, 'payment', p.at, p.at, 'payment/' || x.operation_id, coalesce(x.stage, x.status),
               coalesce(x.captured_minor, x.amount_minor), x.currency, x.invoice_id, x.idempotency_key collate "default",
               case when x.collection_account_id = any (c.wallets) then 'top_up' end
        union all
        select 'payment/' || x.operation_id || '/' || md5(r.idempotency_key || r.is_other_key), 'repeat', p.at, r.last_at,
               'payment/' || x.operation_id, case when r.is_other_key then 'refused' else 'repeated' end, null, null, x.invoice_id,
               r.idempotency_key, r.times::text
          from tekil.repeated_requests(p.paid) r
        union all
        select 'payment/' || x.operation_id || '/' || v.id, v.kind, p.at, v.at, v.link, v.status, v.amount_minor, v.currency, v.reference,
               v.idempotency_key, v.detail
          from tekil.payment_events(p.paid) v where p.at < recent) e;
    if c.wallets = '{}' then
        return;
    end if;
    return query
    select distinct e.* from unnest(c.wallets) w
     cross join lateral (select x.* from tekil.merchant_transfer x where x.from_account_id = w and x.created_at between since and until
                         union all
                         select x.* from tekil.merchant_transfer x where x.to_account_id = w and x.created_at between since and until
                         offset 0) t
     cross join lateral (
        select 'transfer/' || t.transfer_id, 'transfer', t.created_at, t.created_at, 'transfer/' || t.transfer_id, t.status,
               t.amount_minor, t.currency, t.reference, t.idempotency_key, case when t.from_account_id = any (c.wallets) then 'out' else 'in' end
        union all
        select 'repeat/' || t.transfer_id, 'repeat', t.created_at, r.last_at, 'transfer/' || t.transfer_id, 'repeated', null, null, t.reference,
               t.idempotency_key, r.times::text
          from tekil.key_repeats(t.merchant_id, t.idempotency_key, t.transfer_id) r) e;
    return query
    select e.* from unnest(c.wallets) w
     cross join lateral (select y.* from tekil.withdrawal y where y.account_id = w and y.created_at between since and until offset 0) x
     cross join lateral (
        select 'withdrawal/' || x.withdrawal_id, 'withdrawal', x.created_at, x.created_at, 'withdrawal/' || x.withdrawal_id,
               case when x.approval = 'pending' then 'AwaitingApproval'
                    when x.status = 'Completed' and x.returned_at is not null then 'Returned' else x.status end,
               x.amount_minor, x.currency, x.reference, x.idempotency_key, null::text
        union all
        select 'repeat/' || x.withdrawal_id, 'repeat', x.created_at, r.last_at, 'withdrawal/' || x.withdrawal_id, 'repeated', null, null,
               x.reference, x.idempotency_key, r.times::text
          from tekil.key_repeats(x.merchant_id, x.idempotency_key, x.withdrawal_id) r
        union all
        select 'withdrawal/' || x.withdrawal_id || '/' || k.case_id, 'case', x.created_at, k.opened_at, 'case/' || k.case_id, k.state,
               k.at_risk_minor, k.currency, x.reference, null, k.kind
          from tekil.reconciliation_case k where k.subject = x.withdrawal_id and k.operation_id is null) e;
end
$$;

-- A payment's refunds, captures, cancellations and their repeated requests, its disputes and cases, as rows of its customer's timeline.
create or replace function tekil.payment_events(paid tekil.payment) returns setof tekil.customer_event
    language sql stable rows 1
as $$
    select 'refund/' || f.refund_id, 'refund', f.created_at, f.created_at, 'payment/' || paid.operation_id,
           case when f.reversed_at is null then f.status else 'Failed' end, f.amount_minor, f.currency, paid.invoice_id,
           f.merchant_key collate "default", case when f.charge_reference is not null then 'extra_charge' end
      from tekil.refund f where f.operation_id = paid.operation_id
    union all
    select 'step/' || o.operation_id, o.kind, o.created_at, o.created_at, 'payment/' || paid.operation_id, o.status, o.amount_minor,
           o.currency, paid.invoice_id, o.merchant_key, null
      from tekil.payment_step o where paid.stage is not null and o.payment_id = paid.operation_id and o.operation_id <> o.payment_id
    union all
    select 'repeat/' || c.id, 'repeat', c.at, r.last_at, 'payment/' || paid.operation_id, 'repeated', null, null, paid.invoice_id, c.key,
           r.times::text
      from (select f.refund_id, f.merchant_key collate "default", f.created_at from tekil.refund f where f.operation_id = paid.operation_id
            union all
            select o.operation_id, o.merchant_key, o.created_at from tekil.payment_step o
             where paid.stage is not null and o.payment_id = paid.operation_id and o.operation_id <> o.payment_id) c (id, key, at)
     cross join lateral tekil.key_repeats(paid.merchant_id, c.key, c.id) r
    union all
    select 'dispute/' || d.dispute_id, 'dispute', d.opened_at, d.opened_at, 'dispute/' || d.dispute_id, d.status, d.amount_minor,
           d.currency, paid.invoice_id, null, null
      from tekil.dispute d where d.operation_id = paid.operation_id
    union all
    select 'case/' || k.case_id, 'case', k.opened_at, k.opened_at, 'case/' || k.case_id,
           case when k.is_refund_due then 'open' else k.state end, k.at_risk_minor, k.currency, paid.invoice_id, null, k.kind
      from tekil.reconciliation_case k where k.operation_id = paid.operation_id
$$;

-- The opening, debts and debt cases of a customer's wallets, as rows of the customer's timeline.
create or replace function tekil.wallet_events(c tekil.customer) returns setof tekil.customer_event
    language sql stable rows 2
as $$
    select x.* from tekil.account a
     cross join lateral (
        select 'account/' || a.account_id, 'wallet', a.created_at, a.created_at, 'account/' || a.account_id, a.status,
               null::bigint, a.currency, a.account_id::text, null::text, null::text
        union all
        select 'debt/' || d.transaction_id, 'debt', t.posted_at, t.posted_at, 'account/' || a.account_id, d.cause,
               abs(d.amount_minor), a.currency, a.account_id::text, null, null
          from tekil.debt_change d
         cross join lateral (select y.posted_at from tekil.ledger_transaction y where y.transaction_id = d.transaction_id offset 0) t
         where d.account_id = a.account_id
        union all
        select 'case/' || k.case_id, 'case', k.opened_at, k.opened_at, 'case/' || k.case_id, k.state, k.at_risk_minor, k.currency,
               a.account_id::text, null, k.kind
          from tekil.reconciliation_case k where k.subject = md5('debt ' || a.account_id)::uuid and k.operation_id is null) x
     where a.account_id = any (c.wallets)
$$;

-- A customer's invoices, transfers and withdrawals of a period, each as a heading with the rows beneath it.
--
-- An invoice may have several payments, at different times. It is listed once, at the time of the payment that leads it: one that the
-- customer's id finds, then one that did not fail, then the latest. A heading has the invoice's status and its net amount. Beneath it
-- stand each request, its repeats by response, and disputes and cases. `heading` is the id of the group's heading.
create or replace function tekil.invoice_groups(c tekil.customer, since timestamptz, until timestamptz)
    returns table (heading text, sort_at timestamptz, id text, kind text, at timestamptz, link text, status text, amount_minor bigint,
                   currency text, reference text, idempotency_key text, detail text, response_status int, times bigint)
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
    set enable_seqscan = off
as $$
#variable_conflict use_column
begin
    return query
    with found as materialized (
        select e.*, tekil.uuid_of(split_part(e.id, '/', 2)) as operation_id
          from tekil.customer_events(c, since, until, '-infinity') e where e.kind <> 'repeat'),
    sibling as materialized (
        select f.id as found_id, f.sort_at, f.detail, o.paid,
               first_value((o.paid).operation_id) over (partition by f.id order by (o.paid).customer_id is null,
                   (o.paid).status = 'Failed', (o.paid).created_at desc, (o.paid).operation_id) = f.operation_id as leads
          from found f
         cross join lateral (select * from tekil.payment x where x.operation_id = f.operation_id offset 0) p
         cross join lateral (
            select x as paid from tekil.payment x
             where x.invoice_id = p.invoice_id and x.merchant_id + 0 = p.merchant_id and x.payment_type = p.payment_type
               and x.currency = p.currency
               and coalesce(x.customer_id || '' = c.customer_id,
                            x.account_id = any (c.wallets) or x.collection_account_id = any (c.wallets)) offset 0) o
         where f.kind = 'payment'),
    payment as materialized (
        select 'group/' || s.found_id as heading, s.sort_at, s.detail, s.paid, tekil.payment_summary(s.paid) as summary
          from sibling s where s.leads),
    head as (
        (select distinct on (p.heading) p.heading, p.sort_at, 'invoice' as kind, 'payment/' || (p.paid).operation_id as link,
                p.summary ->> 'shown_status' as status,
                (sum((p.summary ->> 'net_minor')::bigint) over (partition by p.heading))::bigint as net_minor,
                (p.paid).currency, (p.paid).invoice_id as reference, p.detail
           from payment p order by p.heading, (p.paid).status = 'Failed', (p.paid).created_at desc)
        union all
        select 'group/' || f.id, f.sort_at, f.kind, f.link, f.status, case f.status when 'Completed' then f.amount_minor else 0 end,
               f.currency, f.reference, f.detail
          from found f where f.kind in ('transfer', 'withdrawal')),
    item as materialized (
        select p.heading, p.sort_at, 'payment/' || x.operation_id as id, coalesce(first.kind, 'payment') as kind, x.created_at as at,
               'payment/' || x.operation_id as link, coalesce(first.status, x.status) as status, x.amount_minor, x.currency,
               x.idempotency_key collate "default" as key, null::text as detail, x.operation_id
          from payment p cross join lateral (select (p.paid).*) x
          left join lateral (select s.kind, s.status from tekil.payment_step s
                              where x.stage is not null and s.operation_id = x.operation_id offset 0) first on true
        union all
        select p.heading, p.sort_at, e.id, e.kind, e.at, case e.kind when 'refund' then e.id else e.link end, e.status, e.amount_minor,
               e.currency, e.idempotency_key, e.detail, tekil.uuid_of(split_part(e.id, '/', 2))
          from payment p cross join lateral tekil.payment_events(p.paid) e where e.kind <> 'repeat'
        union all
        select 'group/' || split_part(f.id, '/', 1) || '/' || f.operation_id, f.sort_at, f.id,
               case f.kind when 'case' then 'case' else 'request' end, f.at, f.link, f.status, f.amount_minor, f.currency,
               f.idempotency_key, f.detail, f.operation_id
          from found f where f.kind <> 'payment'),
    request as materialized (
        select i.*, (select k.response_status::int from tekil.idempotency_record k
                      where i.key is not null and k.operation_id = i.operation_id) as response_status
          from item i)
    select h.heading, h.sort_at, h.heading, h.kind, h.sort_at, h.link, h.status, h.net_minor, h.currency, h.reference, null, h.detail,
           null::int, null::bigint
      from head h
    union all
    select r.heading, r.sort_at, r.id, r.kind, r.at, r.link, r.status, r.amount_minor, r.currency, null, r.key, r.detail,
           r.response_status, null
      from request r
    union all
    select r.heading, r.sort_at, r.id || '/' || md5(e.kind || e.key), e.kind, e.at, r.link, null, null, null, null, e.key, null,
           r.response_status, e.times
      from request r
     cross join lateral (
        select k.kind, k.idempotency_key collate "default" as key, min(k.at) as at,
               sum(coalesce((k.facts ->> 'times')::bigint, 1))::bigint as times
          from (select x.* from tekil.key_event x
                 where x.merchant_id = c.merchant_id and x.idempotency_key = r.key collate "C" and x.operation_id = r.operation_id
                   and x.kind in ('replay', 'duplicate', 'mismatch')
                union all
                (select x.* from tekil.key_event x
                  where x.kind = 'refused' and x.facts ->> 'firstOperationId' = r.operation_id::text limit 500)) k
         group by 1, 2) e
     where r.key is not null;
end
$$;

-- The requests that a payment absorbed without charging: repeats of its key, and other keys that were refused for its invoice.
create or replace function tekil.repeated_requests(paid tekil.payment)
    returns table (idempotency_key text, is_other_key boolean, times bigint, last_at timestamptz)
    language sql stable rows 1
as $$
    select e.idempotency_key collate "default", e.kind = 'refused', sum(coalesce((e.facts ->> 'times')::bigint, 1))::bigint, max(e.at)
      from ((select k.idempotency_key, k.kind, k.facts, k.at from tekil.key_event k
              where k.merchant_id = paid.merchant_id and k.idempotency_key = paid.idempotency_key and k.operation_id = paid.operation_id
                and k.kind in ('replay', 'duplicate', 'mismatch'))
            union all
            (select k.idempotency_key, k.kind, k.facts, k.at from tekil.key_event k
              where k.kind = 'refused' and k.facts ->> 'firstOperationId' = paid.operation_id::text limit 500)) e
     group by 1, 2
$$;

-- How often an operation's request was repeated under its key, and when last. No row if it never was.
create or replace function tekil.key_repeats(merchant bigint, key text, operation uuid) returns table (times bigint, last_at timestamptz)
    language sql stable rows 1
as $$
    select sum(coalesce((e.facts ->> 'times')::bigint, 1))::bigint, max(e.at)
      from (select k.facts, k.at from tekil.key_event k
             where k.merchant_id = merchant and k.idempotency_key = key collate "C" and k.operation_id = operation
               and k.kind in ('replay', 'duplicate', 'mismatch')) e
    having count(*) > 0
$$;
