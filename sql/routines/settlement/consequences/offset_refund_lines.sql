-- needs: bookings/case_report bookings/is_denial corrections/moved_minor settlement/files/told_elsewhere
-- A report lists movements of the balance, so a refund that failed has two lines: its debit, and the reversal of that.
-- Returns the lines of a payment that cancel out in this way, and that the ledger therefore needs no posting for.
-- Reports need not say which refund a line is about, so lines of one amount are interchangeable. They are paired in
-- the order in which they were judged, which keeps earlier pairs as they are. Of held files, only `with_file` counts.
create or replace function tekil.offset_refund_lines(payment uuid, with_file bigint)
    returns table (line_id bigint, amount_minor bigint)
    language plpgsql stable security definer rows 2
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
begin
    if not exists (select from tekil.settlement_line l where l.payment_id = payment and l.kind = 'refund_reversal') then
        return;
    end if;
    return query
    with listed as materialized (
        select l.line_id, l.amount_minor, l.currency, l.kind = 'refund_reversal' as is_reversal,
               -- Otherwise the line belongs to a refund that is open or posted.
               (l.refund_id is null or r.status = 'Failed' and tekil.moved_minor(r.refund_id) is null)
                   and not exists (select from tekil.case_booking b
                                    where b.operation_id = payment and b.line_id = l.line_id) as is_free,
               exists (select from tekil.settlement_consequence c
                        where c.file_id = l.file_id and c.line_id = l.line_id and c.state = 'done') as is_judged
          from tekil.settlement_line l
          left join tekil.refund r on r.refund_id = l.refund_id
         where l.payment_id = payment and l.kind in ('refund', 'refund_reversal') and l.is_booked
           and (l.file_id = with_file
                or (select f.consequences from tekil.settlement_file f where f.file_id = l.file_id) <> 'held')
           and not exists (select from tekil.told_elsewhere(l))),
    -- Posted refunds that are known to have come back. Each accounts for one reversal.
    returned as (
        select r.amount_minor, r.currency::text from tekil.refund r
         where r.operation_id = payment and r.status = 'Completed'
           and (r.reversed_at is not null or exists (
                    select from tekil.case_report x join tekil.reconciliation_case c using (case_id)
                     where x.kind = 'refund_contradicted' and x.subject = payment and x.refund_id = r.refund_id
                       and tekil.is_denial(x.facts) and c.state = 'open'))
        union all
        select b.amount_minor, b.currency from tekil.case_booking b
         where b.operation_id = payment and b.movement like 'returned %'),
    ranked as (
        select l.line_id, l.amount_minor, l.currency,
               row_number() over (partition by l.amount_minor, l.currency order by l.is_judged desc, l.line_id)
               - greatest(0, (select count(*) from returned r
                               where (r.amount_minor, r.currency) = (l.amount_minor, l.currency))
                           - (select count(*) from listed o
                               where (o.amount_minor, o.currency) = (l.amount_minor, l.currency)
                                 and o.is_reversal and not o.is_free)) as place
          from listed l where l.is_free)
    select l.line_id, l.amount_minor
      from ranked l join ranked o on (o.amount_minor, o.currency, o.place) = (-l.amount_minor, l.currency, l.place);
end
$$;
revoke all on function tekil.offset_refund_lines from public;
grant execute on function tekil.offset_refund_lines to tekil_engine;
