-- needs: settlement/matching/find_by_reference settlement/matching/find_refunds
-- Finds the charges and refunds that the provider's own reference names, among a staged file's next `most` open lines. Such a line does
-- not depend on any other, so tekil.match_named_lines can settle it before the import's last transaction.
-- Each row is a portion for that function, and has the cursor for the next call. There is no row at the end of the file.
create or replace function tekil.find_named_lines(file_id bigint, after_id bigint, most int, portion int)
    returns table (last_id bigint, consequence_ids bigint[], payment_ids uuid[], refund_ids uuid[])
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    file constant bigint := find_named_lines.file_id;
    provider constant bigint := (select f.provider_id from tekil.settlement_file f where f.file_id = file);
    -- The sum keeps the planner from walking the primary key through all earlier files.
    start constant bigint := coalesce(after_id + 1, (select min(c.consequence_id + 0) from tekil.settlement_consequence c where c.file_id = file));
begin
    return query
    with open as materialized (
        select c.consequence_id, l.line_id, l.event_at, not c.is_corrected and l.kind = 'sale' and l.payment_id is null as is_charge,
               not c.is_corrected and l.kind in ('refund', 'void') and l.refund_id is null as is_refund
          from (select * from tekil.settlement_consequence x where x.consequence_id >= start and x.file_id + 0 = file
                 order by x.consequence_id limit most) c
         cross join lateral (select * from tekil.settlement_line x where x.line_id = c.line_id offset 0) l),
    wanted as materialized (
        select max(o.consequence_id) as last_id, array_agg(o.line_id) filter (where o.is_charge) as charges,
               array_agg(o.line_id) filter (where o.is_refund) as refunds,
               min(o.event_at) - interval '1 day' as day_from, max(o.event_at) + interval '1 day' as day_to
          from open o),
    named as (
        select o.consequence_id, n.operation_id, n.refund_id, (row_number() over (order by o.consequence_id) - 1) / portion as place
          from (select f.line_id, f.operation_id, null::uuid as refund_id
                  from wanted w cross join lateral tekil.find_by_reference(provider, w.charges, w.day_from, w.day_to) f
                 where w.charges is not null and f.named_by = 'provider'
                union all
                select f.line_id, f.operation_id, f.refund_id
                  from wanted w cross join lateral tekil.find_refunds(provider, w.refunds) f where w.refunds is not null) n
          join open o on o.line_id = n.line_id and (o.is_charge or o.is_refund))
    select w.last_id, p.consequence_ids, p.payment_ids, p.refund_ids
      from wanted w
      left join (select n.place, array_agg(n.consequence_id order by n.consequence_id) as consequence_ids,
                        array_agg(n.operation_id order by n.consequence_id) as payment_ids,
                        array_agg(n.refund_id order by n.consequence_id) as refund_ids
                   from named n group by n.place) p on true
     where w.last_id is not null order by p.place;
end
$$;
revoke all on function tekil.find_named_lines from public;
grant execute on function tekil.find_named_lines to tekil_engine;
