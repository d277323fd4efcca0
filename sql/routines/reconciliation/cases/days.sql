-- The days on which a case's money moved. What operators book from the case falls on them, and their close lists it.

-- The day of a case's booking: that of the given line, or else of its latest report. Null: today.
create or replace function tekil.case_day(c tekil.reconciliation_case, line bigint) returns date
    language sql stable
    set search_path = pg_catalog
as $$
    select d.day from tekil.case_days(c) d order by (d.line_id = line) is true desc, d.day desc limit 1
$$;

-- One row for each report of a case. A line has its own day, and an event the day on which it arrived; neither is
-- before the payment. Nothing has moved in a case about a debt or about something that is missing, so it has no row.
create or replace function tekil.case_days(c tekil.reconciliation_case) returns table (line_id bigint, day date)
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
begin
    if c.kind in ('payout_short', 'payout_over') then
        return query
        select null::bigint, max(x.day)
          from (select d.came_on from tekil.payout_arrival a join tekil.deposit_arrival n using (arrival_id)
                 cross join lateral (select * from tekil.deposit_all y where y.line_id = n.line_id offset 0) d
                 where a.payout_id = c.subject
                union all -- a write-off is not reversed before it was made
                select tekil.business_day(t.posted_at)
                  from tekil.reconciliation_case o
                  join tekil.ledger_transaction t on t.transaction_id = md5('write-off ' || o.case_id)::uuid
                 where o.subject = c.subject and o.operation_id is null) x (day);
    elsif c.kind = 'suspense' then
        return query
        select null::bigint, tekil.business_day(t.posted_at) from tekil.suspense_entry s
         cross join lateral (select * from tekil.ledger_transaction x
                              where x.transaction_id = s.transaction_id offset 0) t
         where s.case_id = c.case_id;
    elsif c.kind not in ('debt', 'missing_charge', 'missing_refund', 'charge_found', 'payout_not_arrived') then
        return query
        select r.line_id,
               greatest(coalesce(tekil.day_of_line(r.line_id), tekil.business_day(r.at)),
                        (select tekil.business_day(p.created_at) from tekil.payment p
                          where p.operation_id = c.operation_id),
                        (select tekil.business_day(w.created_at) from tekil.withdrawal w
                          where w.withdrawal_id = c.subject))
          from tekil.case_report r where r.case_id = c.case_id;
    end if;
end
$$;
