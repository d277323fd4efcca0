-- Finding a customer, and their history.

-- Up to 8 customers that an id leads to, each with an anchor for tekil.customer_of. is_named: the text is the customer id, as given or
-- in upper or lower case. The merchants of a customer id are taken from its first and last 2,000 payments, and the customers of an
-- account that is no wallet from its last 50 entries. If the text leads to nobody, it is taken as the beginning of a customer id.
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
    -- Whoever reads ids masked could otherwise work them out, one character at a time.
    if not found and length(wanted) >= 3 and console.reads_customers() then
        return query
        select distinct on (c.customer_id, m.name) a.anchor, m.name, c.customer_id, true
          from unnest(names) n
         cross join lateral tekil.customers_beginning(n) a (anchor)
         cross join lateral tekil.customer_of(a.anchor) c
          join tekil.merchant m on m.merchant_id = c.merchant_id
         order by c.customer_id, m.name, a.anchor desc limit 8;
    end if;
end
$$;
grant execute on function console.find_customers(text) to tekil_support, tekil_auditor, tekil_admin;

-- The customer of a record (see tekil.customer_of); no row if it names nobody. checked_since_us is null unless
-- console.customer_findings leaves out older payments.
create function console.customer(anchor text) returns table (merchant text, customer_id text, wallets bigint[], checked_since_us bigint)
    language sql stable security definer rows 1
    set search_path = pg_catalog
as $$
    select m.name, console.shown_customer(c.customer_id), c.wallets,
           (extract(epoch from nullif(r.since, '-infinity')) * 1000000)::bigint
      from tekil.customer_of(anchor) c join tekil.merchant m on m.merchant_id = c.merchant_id
     cross join lateral tekil.customer_recent(c) r (since)
$$;
grant execute on function console.customer(text) to tekil_support, tekil_auditor, tekil_admin;

-- The accounts other than wallets from which a customer's recent payments were made, at most 10.
create function console.customer_accounts(anchor text) returns setof bigint
    language sql stable security definer rows 2
    set search_path = pg_catalog
as $$
    select distinct (p.paid).account_id
      from tekil.customer_of(anchor) c, tekil.customer_payments(c, tekil.customer_recent(c), 'infinity') p
     where c.customer_id is not null and (p.paid).source = 'account' and (p.paid).account_id <> all (c.wallets)
     order by 1 limit 10
$$;
grant execute on function console.customer_accounts(text) to tekil_support, tekil_auditor, tekil_admin;

-- The evidence for "Was I charged twice?". It covers the customer's recent payments, the anchor, and older ones that are Unknown or
-- have an open case. The findings, with their status:
--   extra_charge  the provider charged a payment again (see tekil.extra_charges for the status); late_charge: a Failed payment
--   open          a payment has no outcome (Processing, Unknown)
--   case          an open case questions whether a payment was charged (the case's kind)
--   similar       the payment `other_reference` has the same amount and is less than a day older (charged, held, refunded)
--   repeated      `times` further requests were absorbed by the payment
create function console.customer_findings(anchor text)
    returns table (finding text, status text, link text, reference text, amount_minor bigint, currency text, exponent int, at_us bigint,
        times bigint, other_reference text, other_at_us bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    c constant tekil.customer := tekil.customer_of(anchor);
    recent timestamptz;
    older uuid[];
begin
    if c.customer_id is null then
        return;
    end if;
    recent := tekil.customer_recent(c);
    if isfinite(recent) then
        older := array(select r.operation_id from tekil.idempotency_record r where r.status = 'Unknown' and r.customer_id = c.customer_id
                       union
                       select k.operation_id from tekil.reconciliation_case k where k.state = 'open' or k.is_refund_due);
    end if;
    return query
    with checked as materialized (
        select p.paid from tekil.customer_payments(c, recent, 'infinity') p
        union
        select p.paid from unnest(older || tekil.uuid_of(substr(anchor, 9))) o
         cross join lateral (select x as paid from tekil.payment x where x.operation_id = o offset 0) p
         where (p.paid).merchant_id = c.merchant_id and ((p.paid).customer_id = c.customer_id or anchor = 'payment/' || o)),
    payment as (select x.paid, (x.paid).*, coalesce((x.paid).captured_minor, (x.paid).amount_minor) as charged from checked x),
    with_case as materialized (
        select p.*, k.case_id, k.kind, k.state from payment p
         cross join lateral (select y.* from tekil.reconciliation_case y where y.operation_id = p.operation_id offset 0) k),
    taken as (
        select p.*, case when p.status <> 'Completed' then 'held'
                         when p.refunded_minor + p.charged_back_minor >= p.charged then 'refunded' else 'charged' end as money
          from payment p where p.status = 'Completed' or p.stage = 'Authorized'),
    -- A payment that still stands is compared with the previous one that does, so a refund between two charges hides neither.
    neighbors as (
        select t.*, lag(t.facts) over (amounts order by t.created_at, t.operation_id) as previous,
               lag(t.facts) over (partition by t.charged, t.currency, t.money = 'refunded' order by t.created_at, t.operation_id) as alike
          from (select y.*, jsonb_build_object('invoice', y.invoice_id, 'at', y.created_at, 'money', y.money) as facts from taken y) t
        window amounts as (partition by t.charged, t.currency)),
    paired as (
        select n.*, o.invoice as other_invoice, o.at as other_at, o.money as other_money from neighbors n
         cross join lateral (select x.* from unnest(array[n.alike, n.previous]) j, jsonb_to_record(j) x (invoice text, at timestamptz, money text)
                              where x.at > n.created_at - interval '24 hours' order by x.money = 'refunded', x.at desc limit 1) o)
    select f.finding, f.status, f.link, f.reference, f.amount_minor, f.currency, u.exponent::int, (extract(epoch from f.at) * 1000000)::bigint,
           f.times, f.other_reference, (extract(epoch from f.other_at) * 1000000)::bigint
      from (select case p.status when 'Failed' then 'late_charge' else 'extra_charge' end, x.status, 'payment/' || p.operation_id,
                   p.invoice_id, x.amount_minor, x.currency, p.created_at, null::bigint, null::text, null::timestamptz
              from (select distinct on (y.operation_id) y.* from with_case y where y.kind in ('duplicate_charge', 'late_capture')) p
             cross join lateral tekil.extra_charges(p.paid) x
            union all
            select 'open', coalesce(p.stage, p.status), 'payment/' || p.operation_id, p.invoice_id, p.charged, p.currency, p.created_at,
                   null, null, null
              from payment p where coalesce(p.stage, p.status) in ('Processing', 'Unknown')
            union all
            select 'case', p.kind, 'case/' || p.case_id, p.invoice_id, p.charged, p.currency, p.created_at, null, null, null
              from with_case p
             where p.state = 'open' and p.kind !~ '^(duplicate_charge|late_capture|suspense|debt)$|refund|chargeback|dispute'
            union all
            select 'similar', case when 'refunded' in (p.money, p.other_money) then 'refunded'
                                   when 'held' in (p.money, p.other_money) then 'held' else 'charged' end,
                   'payment/' || p.operation_id, p.invoice_id, p.charged, p.currency, p.created_at, null, p.other_invoice, p.other_at
              from paired p
            union all
            select 'repeated', null, 'payment/' || p.operation_id, p.invoice_id, p.charged, p.currency, p.created_at, r.times, null, null
              from payment p cross join lateral (select sum(y.times)::bigint as times from tekil.repeated_requests(p.paid) y) r
             where r.times > 0) f (finding, status, link, reference, amount_minor, currency, at, times, other_reference, other_at)
      join tekil.currency u on u.code = f.currency;
end
$$;
grant execute on function console.customer_findings(text) to tekil_support, tekil_auditor, tekil_admin;

-- A customer's history as one group for each invoice, transfer or withdrawal, from `start_us` on (null: from its end), back or forward
-- in time. The rows come in no order, and include at least the next `most`; null means all. In descending order of (sort_us, sort_key),
-- a heading is followed by its rows, oldest first. `rank` is heading, nested, or plain for the events of a wallet.
create function console.customer_invoices(anchor text, start_us bigint, goes_back boolean, most bigint)
    returns table (id text, sort_us bigint, sort_key text, rank text, kind text, at_us bigint, link text, status text,
                   amount_minor bigint, currency text, exponent int, reference text, idempotency_key text, detail text,
                   response_status int, times bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    c constant tekil.customer := tekil.customer_of(anchor);
    step constant interval := case when goes_back then '-1 microsecond' else '1 microsecond' end;
    start constant timestamptz := coalesce(timestamptz 'epoch' + start_us * interval '1 microsecond',
                                           case when goes_back then 'infinity' else '-infinity' end::timestamptz);
    near timestamptz := start;
    far timestamptz;
    beyond_start bigint := 0;
    item record;
begin
    if c.customer_id is null then
        return;
    end if;
    loop
        -- A group has at least two rows.
        far := tekil.customer_edge(c, near, goes_back, coalesce(most / 2 + 1, 1000000000));
        for item in
            select g.*, u.exponent, row_number() over (partition by g.heading order by g.id <> g.heading, g.at, g.id) as place
              from tekil.invoice_groups(c, least(near, far), greatest(near, far)) g
              left join tekil.currency u on u.code = g.currency
        loop
            beyond_start := beyond_start + (item.sort_at <> start)::int;
            return query
            select item.id, (extract(epoch from item.sort_at) * 1000000)::bigint, item.heading || '#' || 9999999 - item.place,
                   case item.place when 1 then 'heading' else 'nested' end, item.kind,
                   (extract(epoch from item.at) * 1000000)::bigint, item.link, item.status, item.amount_minor, item.currency,
                   item.exponent::int, item.reference, item.idempotency_key, item.detail, item.response_status, item.times;
        end loop;
        exit when not isfinite(far) or beyond_start >= most;
        near := far + step;
    end loop;
    return query
    select e.id, (extract(epoch from e.at) * 1000000)::bigint, e.id, 'plain', e.kind, (extract(epoch from e.at) * 1000000)::bigint, e.link,
           e.status, e.amount_minor, e.currency, u.exponent::int, e.reference, e.idempotency_key, e.detail, null::int, null::bigint
      from tekil.wallet_events(c) e left join tekil.currency u on u.code = e.currency;
end
$$;
grant execute on function console.customer_invoices(text, bigint, boolean, bigint) to tekil_support, tekil_auditor, tekil_admin;

-- A customer's timeline from `start_us` on (null: from its end), back or forward in time. The rows come in no order, and include at
-- least the next `most` by sort_us; null means all. `anchor` is as for tekil.customer_of. `link` is the record that a row opens.
create function console.customer_timeline(anchor text, start_us bigint, goes_back boolean, most bigint)
    returns table (id text, kind text, sort_us bigint, at_us bigint, link text, status text, amount_minor bigint, currency text,
        exponent int, reference text, idempotency_key text, detail text)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    c constant tekil.customer := tekil.customer_of(anchor);
    step constant interval := case when goes_back then '-1 microsecond' else '1 microsecond' end;
    start constant timestamptz := coalesce(timestamptz 'epoch' + start_us * interval '1 microsecond',
                                           case when goes_back then 'infinity' else '-infinity' end::timestamptz);
    near timestamptz := start;
    far timestamptz;
    recent timestamptz;
    events tekil.customer_event[] := '{}';
begin
    if c.customer_id is null then
        return;
    end if;
    recent := tekil.customer_recent(c);
    loop
        far := tekil.customer_edge(c, near, goes_back, coalesce(most, 1000000000));
        events := events || array(select e from tekil.customer_events(c, least(near, far), greatest(near, far), recent) e);
        exit when not isfinite(far) or (select count(*) from unnest(events) e where e.sort_at <> start) >= most;
        near := far + step;
    end loop;
    return query
    select e.id, e.kind, (extract(epoch from e.sort_at) * 1000000)::bigint, (extract(epoch from e.at) * 1000000)::bigint, e.link, e.status,
           e.amount_minor, e.currency, u.exponent::int, e.reference, e.idempotency_key, e.detail
      from (select x.* from unnest(events) x
            union all
            select x.* from tekil.customer_payments(c, recent, 'infinity') p, tekil.payment_events(p.paid) x
            union all
            select x.* from tekil.wallet_events(c) x) e
      left join tekil.currency u on u.code = e.currency;
end
$$;
grant execute on function console.customer_timeline(text, bigint, boolean, bigint) to tekil_support, tekil_auditor, tekil_admin;

-- A customer id as the caller may see it.
create function console.shown_customer(customer text) returns text
    language sql stable
    return case when console.reads_customers() then customer else '•••' || right(customer, 2) end;
