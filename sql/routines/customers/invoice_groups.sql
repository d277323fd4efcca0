-- needs: customers/customer_events customers/payment_events records/payment_summary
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
revoke all on function tekil.invoice_groups(tekil.customer, timestamptz, timestamptz) from public;
