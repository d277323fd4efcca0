-- The lists and lookups of the merchant API.

-- Up to `most` of a merchant's items that match the filters (core/payments/api/list_filter.h), newest first by (created_at, id), after the
-- given position. It is stable, so all its statements share one snapshot.
-- It works in rounds of growing size. Each round reads the index in which that many entries reach furthest back, which is the
-- one of the rarest filter, and checks the other filters row by row. Once it has examined `most_examined` rows, if that is
-- given, it ends with a row without an id, which has the time reached.
create or replace function tekil.list_page(list text, merchant bigint, filters jsonb, after_at timestamptz, after_id uuid, most int,
    most_examined int) returns table (id uuid, created_at timestamptz)
    language plpgsql stable rows 50
    set search_path = pg_catalog
    set jit = off
    set enable_sort = off
    set enable_bitmapscan = off
as $$
#variable_conflict use_column
declare
    nil constant uuid := '00000000-0000-0000-0000-000000000000';
    oldest constant timestamptz := coalesce(timestamptz 'epoch' + interval '1 us' * (filters ->> 'createdFrom')::bigint, '-infinity');
    sources constant text[] := tekil.list_sources(list, merchant, filters);
    wanted_status constant text := filters ->> 'status';
    wanted_invoice constant text := coalesce(filters ->> 'invoiceId', filters ->> 'reference');
    wanted_customer constant text := filters ->> 'customerId';
    wanted_pairs constant jsonb := filters -> 'metadata';
    upper_at timestamptz := coalesce(timestamptz 'epoch' + interval '1 us' * (filters ->> 'createdTo')::bigint, 'infinity');
    upper_id uuid := nil;
    round_size int := most;
    examined int := 0;
    source text;
    chosen text;
    reach timestamptz;
    lower_at timestamptz;
    open_ids uuid[];
    open_times timestamptz[];
    ids uuid[];
    times timestamptz[];
    added int;
begin
    if after_at < upper_at then
        upper_at := after_at;
        upper_id := coalesce(after_id, nil);
    end if;
    -- The created_at of a payment or withdrawal is the time of its claim, and its row may commit much later. Until then its record
    -- stands for it, so that it does not appear behind a cursor. These records also find the payments that are Processing.
    -- No index orders them, so all are read. They are filtered here, because a lookup of each would cost several times as much.
    if list in ('payments', 'withdrawals') and coalesce(wanted_status, 'Processing') = 'Processing' then
        select array_agg(r.operation_id), array_agg(r.created_at) into open_ids, open_times
          from (select x.operation_id, x.created_at, x.merchant_id, x.kind, x.invoice_id, x.customer_id, x.metadata
                  from tekil.idempotency_record x where x.status = 'Processing' offset 0) r
         where r.merchant_id = merchant and r.kind = any (case list when 'payments' then '{payment,authorization,checkout}'
                                                                    else '{withdrawal}' end::text[])
           and r.created_at between oldest and upper_at
           and (wanted_invoice is null or r.invoice_id = wanted_invoice)
           and (wanted_customer is null or r.customer_id = wanted_customer)
           and (wanted_pairs is null or r.metadata::jsonb @> wanted_pairs);
    end if;
    loop
        chosen := null;
        foreach source in array sources loop
            execute format('select s.created_at from (%s) s where s.created_at >= $1 and s.created_at < $2 offset $3 limit 1', source)
               into reach using oldest, upper_at, round_size - 1;
            if chosen is null or coalesce(reach, oldest) < lower_at then
                chosen := source;
                lower_at := coalesce(reach, oldest);
            end if;
            exit when reach is null;
        end loop;
        execute format('select array_agg(s.id), array_agg(s.created_at) from (%s) s where s.created_at between $1 and $2', chosen)
           into ids, times using lower_at, upper_at;

        return query
        select c.id, c.created_at
          from (select distinct u.created_at, u.id from unnest(ids || open_ids, times || open_times) u (id, created_at)
                 where u.created_at >= lower_at and (u.created_at, u.id) < (upper_at, upper_id)
                 order by u.created_at desc, u.id desc) c
         cross join lateral (select * from tekil.listed_item x where x.list = list_page.list and x.id = c.id limit 1) i
         where i.merchant_id = merchant and i.status = coalesce(wanted_status, i.status)
           and (not filters ? 'invoiceId' or i.invoice_id = filters ->> 'invoiceId')
           and (not filters ? 'customerId' or i.customer_id = filters ->> 'customerId')
           and (not filters ? 'operationId' or i.payment_id = (filters ->> 'operationId')::uuid)
           and (not filters ? 'reference' or i.reference = filters ->> 'reference')
           and (not filters ? 'accountId' or (filters ->> 'accountId')::bigint = any (i.account_ids))
           and (not filters ? 'metadata' or i.metadata::jsonb @> (filters -> 'metadata'))
         order by c.created_at desc, c.id desc limit most;
        get diagnostics added = row_count;
        most := most - added;
        exit when most = 0 or lower_at = oldest;

        examined := examined + round_size;
        if examined >= most_examined then
            return query select null::uuid, lower_at;
            exit;
        end if;
        upper_at := lower_at;
        upper_id := nil;
        round_size := least(round_size * 8, 2000, most_examined - examined);
    end loop;
end
$$;
grant execute on function tekil.list_page to tekil_engine;

-- The ways to find a list's items by an index, as queries of (created_at, id): one for each given filter that has an index, the
-- likely rarest first, and last the one for all of the merchant's items. Each finds at least the items that match its filter.
-- A query whose result can be large is ordered newest first, and has only its index's conditions.
-- In the texts, %1 is the merchant and %2 the filter's value.
create or replace function tekil.list_sources(list text, merchant bigint, filters jsonb) returns text[]
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    status constant text := filters ->> 'status';
    payment constant text := 'select created_at, operation_id as id from tekil.payment where ';
    refund constant text := 'select created_at, refund_id as id from tekil.refund where ';
    dispute constant text := 'select opened_at as created_at, dispute_id as id from tekil.dispute where ';
    transfer constant text := 'select created_at, transfer_id as id from tekil.merchant_transfer where ';
    withdrawal constant text := 'select created_at, withdrawal_id as id from tekil.withdrawal where ';
    newest constant text := ' order by 1 desc';
    newest_own constant text := ' order by 1 desc nulls last'; -- only the indexes by merchant of payments and records have this order
    staged constant text := payment || $q$merchant_id = %1$s and stage = %2$L and stage <> 'Completed'$q$;
    of_payments constant text :=
        'select s.* from (select operation_id as paid from tekil.payment where %s offset 0) p, lateral (%s operation_id = p.paid offset 0) s';
    of_payment constant text := case list when 'refunds' then refund else dispute end;
    sources text[]; -- pairs of a filter and its query
    everything text;
begin
    case list
        when 'payments' then
            everything := payment || 'merchant_id = %1$s and isfinite(created_at)' || newest_own;
            sources := array[
                ['invoiceId', payment || 'invoice_id = %2$L'],
                ['customerId', payment || 'customer_id = %2$L' || newest],
                ['status', case status
                    when 'Completed' then null
                    when 'Failed' then '(' || staged || newest_own || ') union all (' || payment
                        || 'merchant_id = %1$s and (decline_code is not null or failure_code is not null) and stage is null' || newest_own || ')'
                    when 'Unknown' then '(' || staged || newest_own || $q$) union all (select created_at, operation_id from tekil.idempotency_record
                        where merchant_id = %1$s and status = 'Unknown' and kind = 'payment' and isfinite(created_at)$q$ || newest_own || ')'
                    else staged end || newest_own]];
        when 'refunds', 'disputes' then
            everything := case list when 'refunds' then refund || 'charge_reference is null and isfinite(created_at) and '
                                    else dispute end || 'merchant_id = %1$s';
            sources := array[
                ['operationId', of_payment || 'operation_id = %2$L'],
                ['invoiceId', format(of_payments, 'invoice_id = %2$L', of_payment)],
                ['customerId', case when not exists (select from tekil.payment p where p.customer_id = filters ->> 'customerId' offset 2000)
                                    then format(of_payments, 'customer_id = %2$L', of_payment) end],
                ['status', case when list = 'disputes' then everything || ' and status = lower(%2$L collate "C") collate "default"'
                                when status <> 'Completed' then everything || ' and status = %2$L' end || newest]];
            everything := everything || newest;
        when 'transfers' then
            everything := transfer || 'merchant_id = %1$s' || newest;
            sources := array[
                ['reference', transfer || 'reference = %2$L'],
                ['accountId', '(' || transfer || 'from_account_id = %2$L' || newest || ') union all ('
                                  || transfer || 'to_account_id = %2$L' || newest || ')' || newest],
                ['status', case status when 'Failed' then transfer || 'merchant_id = %1$s and status = %2$L' || newest end]];
        when 'withdrawals' then
            everything := withdrawal || 'merchant_id = %1$s' || newest;
            sources := array[
                ['reference', withdrawal || 'reference = %2$L'],
                ['accountId', withdrawal || 'account_id = %2$L' || newest],
                ['status', withdrawal || 'merchant_id = %1$s and '
                           || case when status = 'Returned' then $q$status = 'Completed' and returned_at is not null$q$
                                   when status <> 'Completed' then 'status = %2$L' end || newest]];
    end case;
    return array(select format(sources[n][2], merchant, filters ->> sources[n][1]) from generate_subscripts(sources, 1) n
                  where filters ? sources[n][1] and sources[n][2] is not null)
        || array(select format('select created_at, id from tekil.metadata_pair where merchant_id = %s and value = %L and name = %L and kind = %L',
                               merchant, m.value, m.key, left(list, -1)) || newest
                   from jsonb_each_text(filters -> 'metadata') m)
        || format(everything, merchant);
end
$$;
grant execute on function tekil.list_sources to tekil_engine;

-- The items of the merchants' lists, with the columns that filters compare and the status that the merchant sees.
-- A claim stands for its payment or withdrawal until that is accepted, unless its invoice is already paid.
-- Read it by list and id: the subqueries run only for a filter that needs them.
create or replace view tekil.listed_item as
select 'payments' as list, p.operation_id as id, p.merchant_id, p.created_at, coalesce(p.stage, p.status) as status, p.invoice_id,
       p.customer_id, p.operation_id as payment_id, null as reference, null::bigint[] as account_ids, p.metadata
  from tekil.payment p
union all
select 'payments', r.operation_id, r.merchant_id, r.created_at, r.status, r.invoice_id, r.customer_id, r.operation_id, null, null, r.metadata
  from tekil.idempotency_record r
 where r.completed_at is null and r.kind in ('payment', 'authorization', 'checkout')
   and not exists (select from tekil.payment p where p.operation_id = r.operation_id offset 0)
   and (select (select p.status from tekil.payment p where p.operation_id = b.operation_id) from tekil.business_identity b
         where (b.merchant_id, b.invoice_id, b.payment_type) = (r.merchant_id, r.invoice_id, r.payment_type)) is distinct from 'Completed'
union all
select 'refunds', f.refund_id, case when f.charge_reference is null then f.merchant_id end, f.created_at, f.status,
       (select p.invoice_id from tekil.payment p where p.operation_id = f.operation_id),
       (select p.customer_id from tekil.payment p where p.operation_id = f.operation_id), f.operation_id, null, null, f.metadata
  from tekil.refund f
union all
select 'disputes', d.dispute_id, d.merchant_id, d.opened_at, initcap(d.status),
       (select p.invoice_id from tekil.payment p where p.operation_id = d.operation_id),
       (select p.customer_id from tekil.payment p where p.operation_id = d.operation_id), d.operation_id, null, null, null
  from tekil.dispute d
union all
select 'transfers', t.transfer_id, t.merchant_id, t.created_at, t.status, null, null, null, t.reference,
       array[t.from_account_id, t.to_account_id], t.metadata
  from tekil.merchant_transfer t
union all
select 'withdrawals', w.withdrawal_id, w.merchant_id, w.created_at,
       case when w.status = 'Completed' and w.returned_at is not null then 'Returned' else w.status end, null, null, null, w.reference,
       array[w.account_id], w.metadata
  from tekil.withdrawal w
union all
select 'withdrawals', r.operation_id, r.merchant_id, r.created_at, r.status, null, null, null, r.invoice_id,
       array[coalesce(r.account_id, (select a.account_id from tekil.account a where a.collection_of = r.merchant_id and a.currency = r.currency))],
       r.metadata
  from tekil.idempotency_record r
 where r.completed_at is null and r.kind = 'withdrawal'
   and not exists (select from tekil.withdrawal w where w.withdrawal_id = r.operation_id offset 0);
grant select on tekil.listed_item to tekil_engine;

-- These items of a list, each as a GET by its id returns it.
create or replace function tekil.items_json(list text, merchant bigint, ids uuid[])
    returns table (id uuid, body text, refunded_amount text)
    language plpgsql stable rows 50
    set search_path = pg_catalog
as $$
begin
    case list
        when 'payments' then
            return query
            select i, case when p.operation_id is null then (
                               select tekil.payment_body(i, r.status, r.invoice_id, r.invoice_is_number, r.amount_minor, r.currency,
                                          null, null, null, r.created_at, null, r.metadata)
                                 from tekil.idempotency_record r where r.operation_id = i)
                           when p.stage is not null then tekil.staged_json(i)
                           else tekil.with_charged(tekil.payment_json(i, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor,
                                    p.currency, c.exponent, p.provider_reference, p.decline_code, p.failure_code, p.created_at,
                                    p.completed_at, p.metadata), p.captured_minor, p.currency) end,
                   case when p.refunded_minor > 0 then tekil.amount_text(p.refunded_minor, c.exponent) end
              from unnest(ids) i
              left join tekil.payment p on p.operation_id = i
              left join tekil.currency c on c.code = p.currency;
        when 'refunds' then
            return query select i, (select tekil.refund_json(f) from tekil.refund f where f.refund_id = i), null from unnest(ids) i;
        when 'disputes' then
            return query select i, (select tekil.dispute_json(d) from tekil.dispute d where d.dispute_id = i), null from unnest(ids) i;
        when 'transfers' then
            return query select i, (select tekil.transfer_json(t) from tekil.merchant_transfer t where t.transfer_id = i), null from unnest(ids) i;
        when 'withdrawals' then
            return query select i, tekil.withdrawal_body(merchant, i), null from unnest(ids) i;
    end case;
end
$$;
grant execute on function tekil.items_json to tekil_engine;

-- What a merchant's idempotency key was used for, at any age, with the object as a GET of its location returns it. No row: nothing.
-- Of a key that was used again after its tombstone, it is the latest use in the list `preferred`, or else in any.
create or replace function tekil.operation_by_key(merchant bigint, key text, preferred text)
    returns table (list text, kind text, status text, location text, body text, refunded_amount text, id uuid)
    language plpgsql stable rows 1
    set search_path = pg_catalog
as $$
declare
    used record;
begin
    with uses (kind, id, payment, account, status, at) as (
        select r.kind, r.operation_id, r.payment_id, r.account_id, r.status, 'infinity'::timestamptz from tekil.key_record(merchant, key) r
        union all
        select 'payment', p.operation_id, null, null,
               coalesce((select s.status from tekil.payment_step s where s.operation_id = p.operation_id), p.status), p.created_at
          from (select * from tekil.payment_by_key x where x.idempotency_key = key offset 0) p where p.merchant_id = merchant
        union all
        select 'refund', f.refund_id, f.operation_id, null, f.status, f.created_at
          from tekil.refund f where f.merchant_id = merchant and f.merchant_key = key and not f.key_reused
        union all
        select 'transfer', t.transfer_id, null, null, t.status, t.created_at
          from (select * from tekil.merchant_transfer x where x.idempotency_key = key offset 0) t where t.merchant_id = merchant
        union all
        select 'withdrawal', w.withdrawal_id, null, null, w.status, w.created_at
          from (select * from tekil.withdrawal x where x.idempotency_key = key offset 0) w where w.merchant_id = merchant
        union all
        select s.kind, s.operation_id, s.payment_id, null, s.status, s.created_at from tekil.payment_step s
         where s.merchant_key = key collate "C" and s.kind in ('capture', 'cancellation') and s.completed_at is not null and s.merchant_id = merchant
        union all
        select 'account', e.operation_id, null, (e.facts ->> 'accountId')::bigint, 'Completed', e.at from tekil.key_event e
         where e.merchant_id = merchant and e.idempotency_key = key and e.kind = 'claimed' and e.facts ? 'accountId')
    select u.*, l.name as list into used from uses u
     cross join lateral (select case when u.kind in ('refund', 'transfer', 'withdrawal', 'account') then u.kind || 's' else 'payments' end) l (name)
     order by l.name is distinct from preferred, u.at desc limit 1;
    if not found then
        return;
    end if;
    id := used.id;
    list := used.list;
    kind := case when used.kind in ('authorization', 'checkout') then 'payment' else used.kind end;
    status := used.status;
    if list = 'accounts' then
        location := '/accounts/' || used.account;
        body := tekil.account_json(merchant, used.account);
    elsif list = 'refunds' then
        location := '/payments/' || used.payment || '/refunds/' || used.id;
        body := tekil.versioned_json(merchant, tekil.refund_body(used.id));
    else
        select '/' || list || '/' || j.id, tekil.versioned_json(merchant, j.body), j.refunded_amount into location, body, refunded_amount
          from tekil.items_json(list, merchant, array[coalesce(used.payment, used.id)]) j;
    end if;
    return next;
end
$$;
grant execute on function tekil.operation_by_key to tekil_engine;

-- Keeps tekil.metadata_pair equal to the metadata column of a table. The argument is the kind of its rows.
create or replace function tekil.index_metadata() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    row_id uuid;
begin
    case tg_argv[0]
        when 'payment' then row_id := new.operation_id;
        when 'refund' then row_id := new.refund_id;
        when 'transfer' then row_id := new.transfer_id;
        when 'withdrawal' then row_id := new.withdrawal_id;
    end case;
    if tg_op = 'UPDATE' then
        delete from tekil.metadata_pair m using json_each_text(old.metadata::json) e
         where (m.value, m.name, m.merchant_id, m.kind, m.created_at, m.id) = (e.value, e.key, old.merchant_id, tg_argv[0], old.created_at, row_id);
    end if;
    insert into tekil.metadata_pair (value, name, merchant_id, kind, created_at, id)
    select e.value, e.key, new.merchant_id, tg_argv[0], new.created_at, row_id from json_each_text(new.metadata::json) e;
    return null;
end
$$;
