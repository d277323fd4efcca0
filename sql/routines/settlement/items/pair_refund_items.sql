-- needs: settlement/items/item_lines
-- Finds the refund of item lines that name only their payment: consecutive lines of different items, within five seconds, whose sum is its
-- amount. Such lines could also be smaller refunds, so a refund without an outcome is named only if no other one lacks its lines.
create or replace function tekil.pair_refund_items(line_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    wanted record;
begin
    for wanted in
        select r.*, t.file_id,
               coalesce(r.charge_reference, (select p.provider_reference from tekil.payment p where p.operation_id = r.operation_id)) as charge
          from (select l.payment_id, max(l.file_id) as file_id from tekil.settlement_line l
                 where l.line_id = any (line_ids) and l.kind in ('refund', 'void') and l.refund_id is null and l.other_refs ? 'itemRemainder'
                 group by l.payment_id) t
         cross join lateral (select * from tekil.refund x where x.operation_id = t.payment_id and x.status <> 'Failed' offset 0) r
         order by r.status <> 'Completed', r.created_at, r.refund_id
    loop
        with items as materialized (select * from tekil.item_lines(wanted.operation_id, wanted.file_id) i where not i.is_sale),
        free as (
            select i.* from items i
             where i.refund_id is null and i.currency = wanted.currency and (i.provider_ref <> wanted.charge) is not true
               -- A line that has become a case is left to operators.
               and not exists (select from tekil.reconciliation_case_fact f
                                where f.kind = 'unexpected_refund' and f.subject = wanted.operation_id and f.facts -> 'lineId' = to_jsonb(i.line_id))),
        runs as (
            select a.event_at, array_agg(b.line_id) over run as lines, array_agg(b.item) over run as names,
                   round(sum(b.exact_minor) over run) as together
              from free a join free b on (b.event_at, b.line_id) >= (a.event_at, a.line_id) and b.event_at <= a.event_at + interval '5 seconds'
            window run as (partition by a.line_id order by b.event_at, b.line_id)),
        -- A single line of that amount comes first, and is left to tekil.pair_refunds.
        best as (
            select n.lines from runs n
             where n.together = -wanted.amount_minor and (select count(*) = count(distinct x) from unnest(n.names) x)
             order by cardinality(n.lines) > 1, n.event_at, n.lines limit 1)
        update tekil.settlement_line l set refund_id = wanted.refund_id
         where l.line_id = any (array(select unnest(b.lines) from best b where cardinality(b.lines) > 1))
           and not exists (select from items i where i.refund_id = wanted.refund_id)
           and not exists (select from tekil.settlement_match m where m.leg_id = wanted.refund_id)
           and (wanted.status = 'Completed' or not exists (
                select from tekil.refund o
                 where o.operation_id = wanted.operation_id and o.refund_id <> wanted.refund_id and o.status <> 'Failed'
                   and not exists (select from items i where i.refund_id = o.refund_id)));
    end loop;
end
$$;
revoke all on function tekil.pair_refund_items from public;
grant execute on function tekil.pair_refund_items to tekil_engine;
