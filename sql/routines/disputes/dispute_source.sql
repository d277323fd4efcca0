-- needs: clearing/lines/line_day
-- The line that dates a dispute's posting: one in its direction that is being applied, or else a voided one whose posting it reverses.
-- Nulls if an event or an operator caused it.
create or replace function tekil.dispute_source(payment uuid, minor bigint, out line_id bigint, out day date)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select s.line_id, s.day
      from (select 1, l.line_id, tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), v.settlement_zone, k.time_zone)
              from tekil.settlement_line l join tekil.provider v using (provider_id) cross join tekil.ledger_calendar k
             where l.payment_id = payment and l.kind = case when minor > 0 then 'chargeback' else 'chargeback_reversal' end
               and exists (select from tekil.settlement_consequence c where c.file_id = l.file_id and c.state = 'pending' and c.line_id = l.line_id)
            union all
            select 2, p.line_id, p.source_date from tekil.dispute d join tekil.dispute_posting p using (dispute_id)
             where d.operation_id = payment and p.line_id is not null and not exists (select from tekil.settlement_line l where l.line_id = p.line_id)
             group by p.line_id, p.source_date having -minor in (sum(p.amount_minor), sum(p.fee_minor))) s (place, line_id, day)
     order by s.place, s.day desc limit 1
$$;
revoke all on function tekil.dispute_source from public;
