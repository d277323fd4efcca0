-- Which refunds the provider's references of these lines name, one pass over refunds for all of them.
create or replace function tekil.find_refunds(provider_id bigint, line_ids bigint[])
    returns table (line_id bigint, refund_id uuid, operation_id uuid)
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_nestloop = off
    set jit = off
as $$
    with wanted as materialized (
        select l.line_id, r.reference
          from unnest(line_ids) as i (line_id)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (values (l.provider_ref), (l.other_refs ->> 'modification')) r (reference)
         where l.kind in ('refund', 'refund_reversal', 'void') and l.refund_id is null and r.reference <> '')
    select w.line_id, (array_agg(r.refund_id))[1], (array_agg(r.operation_id))[1]
      from wanted w join tekil.refund r on r.provider_reference = w.reference
     where r.provider_id = find_refunds.provider_id
     group by w.line_id having count(distinct r.refund_id) = 1
$$;
revoke all on function tekil.find_refunds(bigint, bigint[]) from public;
grant execute on function tekil.find_refunds(bigint, bigint[]) to tekil_engine;
