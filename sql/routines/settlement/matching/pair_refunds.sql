-- needs: settlement/items/pair_refund_items settlement/items/may_be_refund_part payments/charge_reference settlement/files/told_elsewhere settlement/matching/is_told_in_parts
-- Says which refund each of these lines is about that name only the payment (many sources call one of the same day a void): of refunds
-- of the same money that no line names yet the first line means the first, and so on; first the lines that have the reference of the
-- payment's own charge. Refunds that are Completed go first. One whose end is not known is named only where there is a line for each of them,
-- since a line ends it; and where a line does not say which charge it gives back, one for each other charge of the order, too.
create or replace function tekil.pair_refunds(line_ids bigint[]) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select tekil.pair_refund_items(line_ids);

    -- A line that names an extra charge is about Tekil's refund of that charge.
    update tekil.settlement_line l set refund_id = n.refund_id
      from (select distinct on (f.refund_id) f.refund_id, x.line_id
              from tekil.settlement_line x
             cross join lateral (select * from tekil.refund r where r.operation_id = x.payment_id offset 0) f
             where x.line_id = any (line_ids) and x.kind in ('refund', 'void') and x.refund_id is null
               and tekil.charge_reference(f.operation_id, f.charge_reference) in (x.provider_ref, x.original_ref) and f.status <> 'Failed' and f.reversed_at is null
               and (f.currency, -f.amount_minor) = (x.currency, x.amount_minor) and not exists (select from tekil.told_elsewhere(x))
               and (select count(*) from tekil.settlement_line o
                     where o.payment_id = x.payment_id and o.refund_id = f.refund_id
                       and (o.file_id = x.file_id
                            or (select h.consequences from tekil.settlement_file h where h.file_id = o.file_id) <> 'held')) = 0
             order by f.refund_id, x.line_id) n
     where l.line_id = n.line_id;

    with told as materialized (
        select x.line_id, x.file_id, x.payment_id, x.currency, x.amount_minor, c.is_own,
               row_number() over (partition by x.payment_id, x.currency, x.amount_minor order by c.is_own desc, x.line_id) as place,
               count(*) over (partition by x.payment_id, x.currency, x.amount_minor) as lines
          from tekil.settlement_line x
          -- The payment's own charge is the one that its provider told us, or that settles it. Null: the line names none.
          cross join lateral (
              select bool_or(coalesce(s.provider_ref = p.provider_reference, false) or m.line_id is not null
                             or (p.provider_reference is null or s.named_by = 'operation')
                                and (select min(o.part) from tekil.settlement_match o where o.leg_id = p.operation_id) is null) as charge
                from tekil.payment p join tekil.settlement_line s on s.payment_id = p.operation_id
                left join tekil.settlement_match m on m.line_id = s.line_id
               where p.operation_id = x.payment_id and s.kind = 'sale' and s.provider_ref in (x.provider_ref, x.original_ref)) n
          cross join lateral (
              select coalesce(n.charge, (select p.provider_reference in (x.provider_ref, x.original_ref) from tekil.payment p
                                          where p.operation_id = x.payment_id), false) as is_own) c
         where x.line_id = any (line_ids) and x.kind in ('refund', 'void') and x.refund_id is null and x.payment_id is not null
           and not exists (select from tekil.told_elsewhere(x)) and not tekil.may_be_refund_part(x)
           -- What the provider gives back of another charge is none of ours.
           and n.charge is not false),
    given as (
        select t.payment_id, t.currency, t.amount_minor, r.refund_id, r.status = 'Completed' as is_known, o.others,
               r.charge_reference is not null as is_extra,
               row_number() over (partition by t.payment_id, t.currency, t.amount_minor
                                  order by r.charge_reference is not null, r.status <> 'Completed', r.created_at, r.refund_id) as place,
               count(*) over (partition by t.payment_id, t.currency, t.amount_minor) as refunds
          from (select max(d.file_id) as file_id, d.payment_id, d.currency, d.amount_minor from told d
                 group by d.payment_id, d.currency, d.amount_minor) t
          -- Charges of the order, by whichever try, that settle nothing and that no line gives back by name.
         cross join lateral (
              select count(distinct coalesce(s.provider_ref, s.line_key::text)) as others
                from tekil.payment p
                join tekil.payment q on q.invoice_id = p.invoice_id and q.merchant_id = p.merchant_id and q.provider_id = p.provider_id
                join tekil.settlement_line s on s.payment_id = q.operation_id
               where p.operation_id = t.payment_id and s.kind = 'sale' and s.is_booked and s.currency = t.currency
                 and s.amount_minor = - t.amount_minor
                 and (select m.line_id from tekil.settlement_match m where m.line_id = s.line_id) is null
                 and not exists (select from tekil.settlement_line b
                                  where b.payment_id = s.payment_id and b.kind in ('refund', 'void')
                                    and s.provider_ref in (b.provider_ref, b.original_ref))
                 and (s.file_id = t.file_id or (select h.consequences from tekil.settlement_file h where h.file_id = s.file_id) <> 'held')
                 and not exists (select from tekil.told_elsewhere(s)) and not tekil.is_told_in_parts(s)
              offset 0) o
         cross join lateral (select * from tekil.refund f
                              where f.operation_id = t.payment_id and f.status <> 'Failed' and f.currency = t.currency
                                and -f.amount_minor = t.amount_minor offset 0) r
         where (select count(*) from tekil.settlement_line n
                 where n.payment_id = t.payment_id and n.refund_id = r.refund_id
                   and (n.file_id = t.file_id
                        or (select h.consequences from tekil.settlement_file h where h.file_id = n.file_id) <> 'held')) = 0)
    update tekil.settlement_line l set refund_id = g.refund_id
      from told t join given g using (payment_id, currency, amount_minor, place)
     where l.line_id = t.line_id and not (t.is_own and g.is_extra)
       and (g.is_known or t.lines >= g.refunds + case when t.is_own then 0 else g.others end)
$$;
revoke all on function tekil.pair_refunds(bigint[]) from public;
grant execute on function tekil.pair_refunds(bigint[]) to tekil_engine;
