-- Lines whose references are not enough: refunds that name only their payment, and charges that an operator must
-- confirm.

-- Says which refund each of these lines is about that name only the payment (many sources call one of the same day a void): of refunds
-- of the same money that no line names yet the first line means the first, and so on; first the lines that have the reference of the
-- payment's own charge. Refunds that are Completed go first. One whose end is not known is named only where there is a line for each of them,
-- since a line ends it; and where a line does not say which charge it gives back, one for each other charge of the order, too.
create or replace function tekil.pair_refunds(line_ids bigint[]) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_hashjoin = off
    set enable_mergejoin = off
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
        select x.line_id, x.file_id, x.payment_id, x.currency, x.amount_minor, c.is_own
          from tekil.settlement_line x
          -- The payment's own charge is the one that its provider told us, or that settles it. Null: the line names none.
          cross join lateral (
              select bool_or(coalesce(s.provider_ref = p.provider_reference, false) or m.line_id is not null
                             or tekil.has_reference(p.operation_id, array[s.provider_ref, s.other_refs ->> 'rrn', s.other_refs ->> 'arn'])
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
    given as materialized (
        select t.payment_id, t.currency, t.amount_minor, t.line_ids, t.own, t.lines, r.refund_id,
               r.status = 'Completed' as is_known, o.others,
               r.charge_reference is not null as is_extra,
               row_number() over (partition by t.payment_id, t.currency, t.amount_minor
                                  order by r.charge_reference is not null, r.status <> 'Completed', r.created_at, r.refund_id) as place,
               count(*) over (partition by t.payment_id, t.currency, t.amount_minor) as refunds
          -- Each refund carries its group's lines, in order. A join with them would take quadratic time.
          from (select max(d.file_id) as file_id, d.payment_id, d.currency, d.amount_minor, count(*) as lines,
                       array_agg(d.line_id order by d.is_own desc, d.line_id) as line_ids,
                       array_agg(d.is_own order by d.is_own desc, d.line_id) as own
                  from told d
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
                        or (select h.consequences from tekil.settlement_file h where h.file_id = n.file_id) <> 'held')) = 0
           and not tekil.has_another_rrn(r, t.line_ids))
    update tekil.settlement_line l set refund_id = g.refund_id
      from given g
     where l.line_id = g.line_ids[g.place] and not (g.own[g.place] and g.is_extra)
       and (g.is_known or g.lines >= g.refunds + case when g.own[g.place] then 0 else g.others end)
$$;
grant execute on function tekil.pair_refunds(bigint[]) to tekil_engine;

-- Whether these lines leave a Completed refund to an equal one without an outcome, because each has another RRN than
-- its own. That says something only if the provider's references are RRNs, which the line of the sale must show.
create or replace function tekil.has_another_rrn(refund tekil.refund, line_ids bigint[]) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
declare
    payment constant uuid := refund.operation_id;
begin
    if refund.status <> 'Completed' or not exists (
           select from tekil.refund o
            where o.operation_id = payment and o.completed_at is null and o.amount_minor = refund.amount_minor) then
        return false;
    end if;
    return not tekil.has_reference(payment, array[refund.provider_reference])
       and exists (select from tekil.settlement_line s
                    where s.payment_id = payment and s.kind = 'sale'
                      and tekil.has_reference(payment, array[s.other_refs ->> 'rrn']))
       and (select bool_and((length(l.rrn) = length(refund.provider_reference)) is true
                            and not tekil.has_reference(payment, array[l.rrn])
                            and not tekil.has_reference(refund.refund_id, array[l.rrn]))
              from (select x.other_refs ->> 'rrn' as rrn from tekil.settlement_line x
                     where x.line_id = any (line_ids)) l);
end
$$;
grant execute on function tekil.has_another_rrn to tekil_engine;

-- Whether a line tells this refund: one that names it, or one of its payment and money that names none yet. What a held file tells
-- counts for that file only.
create or replace function tekil.is_refund_told(refund tekil.refund, with_file bigint) returns boolean
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
    select exists (
        select from tekil.settlement_line l
         where l.payment_id = (refund).operation_id and l.kind in ('refund', 'void')
           and (l.refund_id = (refund).refund_id
                or l.refund_id is null and l.kind = 'refund' and l.currency = (refund).currency and abs(l.amount_minor) = (refund).amount_minor)
           and (l.file_id = with_file
                or (select f.consequences from tekil.settlement_file f where f.file_id = l.file_id) <> 'held'))
$$;
grant execute on function tekil.is_refund_told(tekil.refund, bigint) to tekil_engine;

-- Proposes payments for charges that no reference ties to one: of the same provider and money, and within a day. They are
-- payments whose charge nobody has seen, Unknown ones and such as complete reports lack. Only the money of these charges' lines and of these
-- payments is looked at. Where more than twenty have the same money it tells nothing.
create or replace function tekil.propose_payments(line_ids bigint[], payment_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    strange constant bigint[] := array(
        select l.line_id
          from (select l.provider_id, l.currency, l.amount_minor from tekil.settlement_line l where l.line_id = any (line_ids)
                union
                select p.provider_id, p.currency, coalesce(p.captured_minor, p.amount_minor)
                  from tekil.payment p where p.operation_id = any (payment_ids)) m
         cross join lateral (select * from tekil.settlement_line x
                              where x.provider_id = m.provider_id and x.currency = m.currency and x.amount_minor = m.amount_minor
                                and x.payment_id is null and x.kind = 'sale' offset 0) l
          join tekil.reconciliation_case c on c.kind = 'unexpected_charge' and c.state = 'open' and c.line_id = l.line_id
                and c.subject = case l.occurrence when 1 then l.line_key else md5(l.line_key || ' ' || l.occurrence)::uuid end);
begin
    if cardinality(strange) = 0 then
        return;
    end if;
    with charges as materialized (
        select c.case_id, l.line_id, l.provider_id, l.currency, l.amount_minor, l.event_at,
               count(*) over (partition by l.provider_id, l.currency, l.amount_minor) as equals
          from tekil.settlement_line l
          join tekil.reconciliation_case c on c.kind = 'unexpected_charge' and c.state = 'open' and c.line_id = l.line_id
         where l.line_id = any (strange)),
    unseen as materialized (
        select p.operation_id, p.provider_id, p.currency, m.amount_minor, p.created_at,
               count(*) over (partition by p.provider_id, p.currency, m.amount_minor) as equals
          from (select r.operation_id from tekil.idempotency_record r where r.status = 'Unknown' and r.kind = 'payment'
                union select c.operation_id from tekil.reconciliation_case c where c.kind = 'missing_charge' and c.state = 'open') i
          join tekil.payment p on p.operation_id = i.operation_id
          cross join lateral (select coalesce(p.captured_minor, p.amount_minor) as amount_minor) m
         where (p.provider_id, p.currency, m.amount_minor) in (select c.provider_id, c.currency, c.amount_minor from charges c)
           and (select min(x.part) from tekil.settlement_match x where x.leg_id = p.operation_id) is null)
    insert into tekil.settlement_proposal (rule, line_id, case_id, payment_id, at)
    select 'R13', s.line_id, s.case_id, u.operation_id, clock_timestamp()
      from charges s
      join unseen u on (u.provider_id, u.currency, u.amount_minor) = (s.provider_id, s.currency, s.amount_minor)
     where greatest(s.equals, u.equals) <= 20
       and (s.event_at is null or s.event_at between u.created_at - interval '1 day' and u.created_at + interval '1 day')
     order by s.line_id, u.operation_id
    on conflict do nothing;
end
$$;
grant execute on function tekil.propose_payments(bigint[], uuid[]) to tekil_engine;

-- When a provider may have booked a payment's charge, as far as is known, with its grace on both sides: from the first attempt
-- until nothing that was sent can arrive any more; of a Completed one until it was told. A capture starts it anew.
create or replace function tekil.charge_window(operation_id uuid) returns tstzrange
    language sql stable
    set search_path = pg_catalog
as $$
    select tstzrange(coalesce((select max(s.created_at) from tekil.payment_step s
                                where s.payment_id = p.operation_id and s.kind = 'capture' and s.status = 'Completed'),
                              p.created_at) - v.settlement_grace,
                     case when p.status = 'Completed' then p.completed_at
                          else greatest(p.created_at, coalesce(
                                   (select max(a.send_before) from tekil.provider_attempt a where a.operation_id = p.operation_id),
                                   p.updated_at)) + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace end
                         + v.settlement_grace, '[]')
      from tekil.payment p join tekil.provider v on v.provider_id = p.provider_id
     where p.operation_id = charge_window.operation_id
$$;
grant execute on function tekil.charge_window(uuid) to tekil_engine;
