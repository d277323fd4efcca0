-- needs: lists/list_sources lists/listed_item
-- Up to `most` of a merchant's items that match the filters (core/api/list_filter.h), newest first by (created_at, id), after the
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
    if list in ('payments', 'withdrawals') and coalesce(wanted_status, 'Processing') = 'Processing' then
        select array_agg(r.operation_id), array_agg(r.created_at) into open_ids, open_times
          from (select x.operation_id, x.created_at, x.merchant_id, x.kind from tekil.idempotency_record x
                 where x.status = 'Processing' offset 0) r
         where r.merchant_id = merchant and r.kind = any (case list when 'payments' then '{payment,authorization,checkout}'
                                                                    else '{withdrawal}' end::text[]);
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
revoke all on function tekil.list_page from public;
grant execute on function tekil.list_page to tekil_engine;
