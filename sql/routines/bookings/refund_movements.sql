-- needs: bookings/is_second_refund bookings/is_denial bookings/case_report
-- The provider's movements behind a case about one of Tekil's own refunds. See tekil.case_movements.
create or replace function tekil.refund_movements(c tekil.reconciliation_case) returns setof tekil.movement
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    with report as (
        select r.*, coalesce(c.kind = 'missing_refund' or r.facts ->> 'kind' = 'refund_reversal'
                             or tekil.is_denial(r.facts), false) as is_failure
          from tekil.case_report r where r.case_id = c.case_id),
    named as (
        -- The nth reversal line that names no refund means the nth refund of its amount, those known to have failed first.
        select r.*, coalesce(r.refund_id, (
                   select f.refund_id from tekil.refund f
                    where f.operation_id = c.operation_id and f.status = 'Completed' and f.amount_minor = r.amount_minor
                    order by f.reversed_at nulls last, exists (select from report o where o.refund_id = f.refund_id) desc, f.created_at
                   offset (select count(*) from tekil.case_report o
                            where o.kind = c.kind and o.subject = c.subject and o.refund_id is null
                              and o.amount_minor = r.amount_minor and o.line_id < r.line_id) limit 1)) as about
          from report r)
    select distinct on (m.movement, m.currency) m.movement, m.kind, m.amount_minor, m.currency, m.refund_id,
           nullif(r.reference, (select p.provider_reference from tekil.payment p where p.operation_id = c.operation_id)), null::bigint
      from named r
      left join tekil.refund f on f.refund_id = r.about
     cross join lateral (select c.kind = 'refund_contradicted' and tekil.is_second_refund(f, r.reference, r.facts) as is_second offset 0) s
     cross join lateral (
           -- A line of another amount returns only that amount, unless the whole refund is known to have failed.
           select not s.is_second and f.status = 'Completed' and (f.reversed_at is not null or exists (
                      select from named o
                       where o.about = f.refund_id and o.is_failure
                         and not (c.kind = 'refund_contradicted' and tekil.is_second_refund(f, o.reference, o.facts))
                         and (o.line_id is null or (o.amount_minor, o.currency) = (f.amount_minor, f.currency)))) as fails_whole,
                  case when not s.is_second then 'late refund ' || f.refund_id
                       when r.line_id is null and r.reference is not null then concat_ws(' ', 'second refund', f.refund_id, r.reference)
                       else 'second ' || r.truth end as late_key) w
     -- The refunds that were recorded because this one was paid once more, or after its failure.
     cross join lateral (select coalesce(sum(x.amount_minor), 0)::bigint as booked_minor, bool_or(x.reversed_at is null) as is_live,
                                coalesce(sum(x.amount_minor) filter (where x.reversed_at is not null), 0)::bigint as reversed_minor
                           from tekil.case_booking b join tekil.refund x using (refund_id)
                          where b.operation_id = c.operation_id and b.movement = w.late_key) late
     cross join lateral (
           select 'failure of ' || f.refund_id, 'refund_failure', f.amount_minor, f.currency, f.refund_id
            where r.is_failure and w.fails_whole
           union all
           select 'amount ' || f.refund_id, 'adjustment', 0, f.currency, null -- a difference booked for it fails with it
            where r.is_failure and w.fails_whole
           union all
           select b.movement, 'adjustment', 0, b.currency, null from tekil.case_booking b -- the failure includes earlier returns
            where r.is_failure and w.fails_whole
              and b.operation_id = c.operation_id and b.movement like 'returned refund ' || f.refund_id || '%'
           union all
           select 'returned ' || r.truth, 'adjustment', r.amount_minor, r.currency, null
            where r.is_failure and w.fails_whole is not true and not s.is_second and coalesce(f.status, 'Completed') = 'Completed'
           union all
           select w.late_key, case when r.is_failure or late.is_live then 'adjustment' else 'reversal' end,
                  case when r.is_failure then -late.booked_minor else -r.amount_minor - late.reversed_minor end, r.currency, null
            where f.status = 'Failed' or f.reversed_at is not null or s.is_second
           union all
           select 'failure of ' || b.refund_id, 'refund_failure', -b.amount_minor, b.currency, b.refund_id from tekil.case_booking b
            where r.is_failure and b.operation_id = c.operation_id and b.movement = w.late_key and b.kind = 'reversal'
           union all
           select 'amount ' || f.refund_id, 'adjustment', sum(d.amount_minor)::bigint, d.currency, null
             from (values (f.amount_minor, f.currency), (-r.amount_minor, r.currency)) d (amount_minor, currency)
            where c.kind = 'refund_mismatch' and f.status = 'Completed' and f.reversed_at is null
            group by d.currency) m (movement, kind, amount_minor, currency, refund_id)
     -- A failure may concern a panel refund that has to be booked first.
     where not exists (select from named n join tekil.reconciliation_case o on o.operation_id = c.operation_id
                        where n.about is null and o.kind = 'unexpected_refund' and o.state = 'open')
     order by m.movement, m.currency, r.at desc, r.truth;
end
$$;
revoke all on function tekil.refund_movements(tekil.reconciliation_case) from public;
