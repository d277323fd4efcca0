-- needs: console/version customers/customer_of customers/customer_recent customers/customer_payments customers/repeated_requests cost/extra_charges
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
revoke all on function console.customer_findings(text) from public;
grant execute on function console.customer_findings(text) to tekil_support, tekil_auditor, tekil_admin;
