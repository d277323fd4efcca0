-- The history of an idempotency key.

-- The events of a key, in no order: its own, its refusals, and those of other keys that were refused because the key's
-- payment had their invoice. A null merchant means every merchant, and requests that were not authenticated.
--
-- Beyond 200 stored retries, those with the same response between two other events become one row, whose facts have their `times` and
-- `lastUs`. Beyond 500 rows, the first 100 and the last 399 remain, and a row `omitted` counts the other `events`.
create function console.key_requests(merchant bigint, key text)
    returns table (kind text, facts jsonb, at_us bigint, event_id bigint, operation_id uuid, instance_id uuid, idempotency_key text,
                   merchant_name text)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    merchants constant bigint[] := case when merchant is null then array(select m.merchant_id from tekil.merchant m) || 0::bigint
                                        else array[merchant] end;
begin
    return query
    with stored as materialized (
        select k.*, k.kind in ('replay', 'duplicate', 'mismatch') as is_retry
          from (select x.id from unnest(merchants) x (id)
                 where x.id in (select p.merchant_id from tekil.payment_by_key p where p.idempotency_key = key)
                    or (select true from tekil.key_event e where e.merchant_id = x.id and e.idempotency_key = key limit 1)
                    or (select true from tekil.key_record(x.id, key))
                    or (select true from tekil.withdrawal w where w.merchant_id = x.id and w.idempotency_key = key limit 1) offset 0) m
         cross join lateral (select * from tekil.key_history x where x.merchant_id = m.id and x.idempotency_key = key offset 0) k),
    is_folded (yes) as (select count(*) > 200 from stored s where s.is_retry),
    own as materialized (
        select s.kind, s.facts, s.at, s.event_id, s.operation_id, s.instance_id, s.idempotency_key, s.merchant_id
          from stored s where not s.is_retry or not (select yes from is_folded)
        union all
        select s.kind, jsonb_build_object('times', sum(coalesce((s.facts ->> 'times')::bigint, 1)),
                                          'lastUs', (extract(epoch from max(s.at)) * 1000000)::bigint),
               min(s.at), min(s.event_id), s.operation_id, null, key, s.merchant_id
          from (select x.*, count(*) filter (where not x.is_retry) over (order by x.at, x.event_id) as others_before
                  from stored x where (select yes from is_folded)) s
         where s.is_retry group by s.others_before, s.kind, s.operation_id, s.merchant_id),
    numbered as (
        select e.*, row_number() over (order by e.at, e.event_id) as place, count(*) over () as total
          from (select k.kind, k.facts, k.at, k.event_id, k.operation_id, k.instance_id, k.idempotency_key, k.merchant_id from own k
                 where k.kind <> 'refused' or k.facts ->> 'code' not in ( -- listed as refusals
                           'exceeds', 'not_completed', 'not_authorized', 'exceeds_authorized', 'not_cancelable', 'page_not_cancelable', 'step_open')
                union all
                select k.kind, k.facts, k.at, k.event_id, k.operation_id, k.instance_id, k.idempotency_key, k.merchant_id
                  from (select distinct o.operation_id from own o) p
                 cross join lateral (select * from tekil.key_event x
                                      where x.kind = 'refused' and x.facts ->> 'firstOperationId' = p.operation_id::text
                                        and x.idempotency_key <> key limit 500) k
                union all
                (select 'refusal', jsonb_build_object('cause', r.cause, 'httpStatus', r.http_status, 'detail', r.detail, 'times', r.times),
                        r.at, 0, null, null, r.idempotency_key, r.merchant_id
                   from tekil.refused_request r where r.idempotency_key = key and r.merchant_id = any (merchants)
                  order by r.at desc limit 500)) e)
    select case when e.is_gap then 'omitted' else e.kind end,
           case when e.is_gap then jsonb_build_object('events', e.total - 499) else e.facts end,
           (extract(epoch from e.at) * 1000000)::bigint, e.event_id, e.operation_id, e.instance_id,
           e.idempotency_key collate "default", m.name
      from (select n.*, n.total > 500 and n.place = 101 as is_gap from numbered n
             where n.place <= 101 or n.place > n.total - 399) e
      left join tekil.merchant m on m.merchant_id = e.merchant_id
     order by e.at desc, e.event_id desc;
end
$$;
grant execute on function console.key_requests(bigint, text) to tekil_support, tekil_auditor, tekil_admin;

-- What is stored under a key: the request's fingerprint, its lease, and the response that retries get.
create view console.idempotency_record as
select r.operation_id, m.name as merchant, r.idempotency_key, r.kind, r.status, r.hash_version,
       encode(r.request_hash, 'hex') as request_hash, r.account_id, r.payment_type, r.invoice_id, r.invoice_is_number,
       r.amount_minor, r.currency, c.exponent,
       case when console.reads_customers() then r.customer_id
            when r.customer_id is not null then '•••' || right(r.customer_id, 2) end as customer_id,
       case when console.reads_customers() then r.description end as description,
       r.lease_epoch, r.lease_holder, (extract(epoch from r.locked_until) * 1000000)::bigint as locked_until_us,
       r.response_status,
       -- A response repeats the merchant's free texts.
       case when r.response_body is null and r.response_status is not null then console.derived_body(
                     case when r.kind in ('capture', 'cancellation') then r.payment_id else r.operation_id end, 'response')
            else console.shown_response(r.response_body) end as response_body,
       (extract(epoch from r.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from r.expires_at) * 1000000)::bigint as expires_us
  from tekil.idempotency_record r
  join tekil.merchant m on m.merchant_id = r.merchant_id
  join tekil.currency c on c.code = r.currency
 where r.idempotency_key not like '§%' -- see tekil.internal_key
   and (r.shrunk_at is null or r.shrunk_at is not null); -- lets a search by key use the index of each
grant select on console.idempotency_record to tekil_support, tekil_auditor, tekil_admin;

-- The history of each key, including keys that were refused before a payment existed.
create view console.key_event as
select k.event_id, k.operation_id, k.merchant_id, m.name as merchant, k.idempotency_key, k.kind, k.instance_id, k.facts,
       (extract(epoch from k.at) * 1000000)::bigint as at_us
  from tekil.key_history k join tekil.merchant m on m.merchant_id = k.merchant_id;
grant select on console.key_event to tekil_support, tekil_auditor, tekil_admin;

-- The repeated requests among console.key_event, for the filter retried:.
create view console.key_retry as
select k.merchant_id, k.idempotency_key, (extract(epoch from k.at) * 1000000)::bigint as at_us
  from tekil.key_event k where k.kind in ('duplicate', 'replay', 'mismatch');
grant select on console.key_retry to tekil_support, tekil_auditor, tekil_admin;

-- Refused requests of the last seven days that had a key. The merchant is null for one that was not authenticated.
create view console.refused_request as
select r.idempotency_key, m.name as merchant, r.cause, r.http_status, r.detail, r.times,
       (extract(epoch from r.at) * 1000000)::bigint as at_us
  from tekil.refused_request r left join tekil.merchant m on m.merchant_id = r.merchant_id;
grant select on console.refused_request to tekil_support, tekil_auditor, tekil_admin;
