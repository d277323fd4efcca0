-- needs: people/uuid_of payments/payment_by_key
-- The Unknown operation that each reference names: a payment by id, idempotency key, invoice or provider reference, and a refund or
-- withdrawal by id. A capture's or cancellation's id names its payment. Without one, `problem` is
-- not_found, not_unknown or ambiguous. A reference that also fits another payment is ambiguous, because the evidence
-- may be about that one: a list of declines names an invoice whose first attempt failed, while its retry is Unknown.
create or replace function tekil.match_references(names text[])
    returns table (reference text, operation_id uuid, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    with named as materialized (select distinct n.name from unnest(names) n (name)),
    found as (
        select n.name, p.operation_id, p.status
          from named n cross join lateral (
               select x.operation_id, coalesce(x.stage, x.status) as status from tekil.payment x where x.operation_id = tekil.uuid_of(n.name)
               union all
               select x.payment_id, x.status from tekil.payment_step x where x.operation_id = tekil.uuid_of(n.name) and x.operation_id <> x.payment_id
               union all
               select x.refund_id, x.status from tekil.refund x where x.refund_id = tekil.uuid_of(n.name)
               union all
               select x.withdrawal_id, x.status from tekil.withdrawal x where x.withdrawal_id = tekil.uuid_of(n.name)
               union all
               (select x.operation_id, coalesce(x.stage, x.status) from tekil.payment_by_key x where x.idempotency_key = n.name)
               union all
               (select x.operation_id, coalesce(x.stage, x.status) from tekil.payment x where x.invoice_id = n.name) offset 0) p
        union
        select n.name, p.operation_id, 'Unknown'
          from named n join (
               select r.operation_id, (select x.provider_reference from tekil.payment x where x.operation_id = r.operation_id) as name
                 from tekil.idempotency_record r where r.status = 'Unknown' and r.kind = 'payment'
               union all
               select x.operation_id, x.provider_reference from tekil.payment x where x.stage = 'Unknown' offset 0) p on p.name = n.name),
    counted as (
        select n.name, count(f.operation_id) as matches,
               (array_agg(f.operation_id) filter (where f.status = 'Unknown'))[1] as unknown
          from named n left join found f on f.name = n.name group by n.name)
    select c.name, case when c.matches = 1 then c.unknown end,
           case when c.matches = 0 then 'not_found' when c.unknown is null then 'not_unknown' when c.matches > 1 then 'ambiguous' end
      from counted c
$$;
revoke all on function tekil.match_references from public;
