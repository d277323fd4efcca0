-- needs: settlement/files/settlement_count settlement/items/item_lines settlement/items/may_have_surcharge settlement/matching/is_given_back
-- Matches the basket items of one charge or refund once their exact sum is its amount. Some of them may be in earlier files.
create or replace function tekil.match_items(line_ids bigint[]) returns setof tekil.settlement_count
    language plpgsql strict
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    leg record;
    wholes bigint := 0;
    pieces bigint := 0;
begin
    for leg in
        select l.payment_id, l.refund_id, l.provider_ref, p.currency, max(l.file_id) as file_id,
               coalesce(l.refund_id, l.payment_id) as id, coalesce(-r.amount_minor, p.captured_minor, p.amount_minor) as money
          from unnest(line_ids) i (line_id)
         cross join lateral (select x from tekil.settlement_line x where x.line_id = i.line_id and x.other_refs ? 'itemRemainder' offset 0) w (line)
         cross join lateral (select (w.line).*) l
         cross join lateral (select * from tekil.payment x where x.operation_id = l.payment_id offset 0) p
          left join lateral (select * from tekil.refund x where x.refund_id = l.refund_id offset 0) r on true
         where (select m.line_id from tekil.settlement_match m where m.line_id = l.line_id) is null
           and case l.kind when 'sale' then p.status <> 'Failed' and not tekil.may_have_surcharge(p.stage, l.instalments, l.other_refs)
                                            and (l.named_by = 'operation' or (l.provider_ref <> p.provider_reference) is not true)
                                            and not tekil.is_given_back(w.line)
                           else r.status <> 'Failed' end
         group by 1, 2, 3, 4, 7 order by bool_or(l.provider_ref = p.provider_reference) is not true, min(l.line_id)
    loop
        with items as (
            select i.*, count(*) over () as parts, round(sum(i.exact_minor) over ()) as together, count(i.part) over () as matched,
                   coalesce(max(i.part) over (), 0) + row_number() over (order by i.part nulls first, i.line_id) as next_part
              from tekil.item_lines(leg.payment_id, leg.file_id) i
             where (i.is_sale, i.refund_id, i.provider_ref, i.currency)
                   is not distinct from (leg.refund_id is null, leg.refund_id, leg.provider_ref, leg.currency)),
        inserted as (
            insert into tekil.settlement_match (line_id, payment_id, leg_id, part, rule, amount_minor, at)
            select i.line_id, leg.payment_id, leg.id, case i.parts when 1 then 0 else i.next_part end,
                   case i.parts when 1 then 'R3' else 'R8' end, abs(i.amount_minor), clock_timestamp()
              from items i
             where i.together = leg.money and i.part is null and i.amount_minor <> 0 and (i.is_sale or i.parts > 1)
               -- Items that a void has left matched keep their parts. Any other match is another charge's.
               and (select count(*) = i.matched and min(m.part) is distinct from 0 from tekil.settlement_match m where m.leg_id = leg.id)
             order by i.line_id
            on conflict do nothing
            returning rule)
        select wholes + count(*) filter (where n.rule = 'R3'), pieces + count(*) filter (where n.rule = 'R8') into wholes, pieces from inserted n;
    end loop;
    return query select 'match', m.rule, m.times from (values ('R3', wholes), ('R8', pieces)) m (rule, times) where m.times > 0;
end
$$;
revoke all on function tekil.match_items from public;
grant execute on function tekil.match_items to tekil_engine;
