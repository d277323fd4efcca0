-- needs: days/days_to_close days/unreported_activity clearing/report/clearing_item overview/oldest_unknown_payments days/clearing_balance settlement/payouts/awaited_payout
-- What is still open of everything that began before the end of `last_day`, with the newest note that carries it. Missing and
-- quarantined files count only for their own day, because nothing may ever replace them. `object_id` names the payment, withdrawal, case,
-- file or provider that the item is about; `detail` is a case's kind, a file's name, a missing file's day, an invoice or a payout's
-- reference. Clearing has its balance at the end of the day. A late payout is listed until a case covers it.
create or replace function tekil.day_checklist(last_day date) returns setof tekil.closed_day_item
    language plpgsql stable rows 100
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    result tekil.closed_day_item; -- a column that a later release adds stays null
begin
    for result in
    with days as materialized (select * from tekil.days_to_close(last_day)),
    period as materialized (select min(d.starts_at) as starts_at, max(d.ends_at) as ends_at from days d),
    items (item, kind, object_id, provider_id, detail, amount_minor, currency, since) as (
        select concat_ws('/', 'missing_file', u.provider_id, to_char(d.day, 'YYYY-MM-DD')), 'missing_file', u.provider_id::text, u.provider_id,
               to_char(d.day, 'YYYY-MM-DD'), null::numeric, null::text, u.since
          from days d cross join lateral tekil.unreported_activity(tstzrange(d.starts_at, d.ends_at)) u
        union all
        select 'file/' || f.file_id, 'held_file', f.file_id::text, f.provider_id, f.name, null, null, f.imported_at
          from tekil.settlement_file f where f.state = 'imported' and f.consequences = 'held' and f.imported_at < (select p.ends_at from period p)
        union all
        select 'file/' || f.file_id, 'quarantined_file', f.file_id::text, f.provider_id, f.name, null, null, f.imported_at
          from period p join tekil.settlement_file f on f.imported_at >= p.starts_at and f.imported_at < p.ends_at
         where f.state = 'quarantined'
           and not exists (select from tekil.settlement_file g
                            where g.provider_id = f.provider_id and g.state = 'imported'
                              and (g.content_sha256 = f.content_sha256 or g.name = f.name and g.file_id > f.file_id))
        union all
        select 'payment/' || r.operation_id, 'unknown_payment', r.operation_id::text, r.provider_id, r.invoice_id, r.amount_minor, r.currency,
               r.since
          from tekil.oldest_unknown_payments(null, (select p.ends_at from period p)) r
        union all
        select 'refund/' || r.refund_id, 'unknown_refund', r.operation_id::text, r.provider_id,
               (select p.invoice_id from tekil.payment p where p.operation_id = r.operation_id), r.amount_minor, r.currency, r.created_at
          from tekil.refund r where r.status = 'Unknown' and r.created_at < (select p.ends_at from period p)
        union all
        select 'withdrawal/' || w.withdrawal_id, 'unknown_withdrawal', w.withdrawal_id::text, w.provider_id, w.reference, w.amount_minor, w.currency,
               w.created_at
          from tekil.withdrawal w where w.completed_at is null and w.status = 'Unknown' and w.created_at < (select p.ends_at from period p)
        union all
        select 'case/' || c.case_id, case when c.kind in ('suspense', 'debt') then c.kind else 'case' end, c.case_id::text, c.provider_id,
               c.kind, c.at_risk_minor, c.currency, c.opened_at
          from tekil.reconciliation_case c where c.state = 'open' and c.opened_at < (select p.ends_at from period p)
        union all
        select 'payout/' || o.payout_id, 'late_payout', o.payout_id::text, o.provider_id, coalesce(o.names[1], o.merchant_no), o.amount_minor,
               o.currency, tekil.day_start(d.due_on, (select min(x.time_zone) from days x))
          from tekil.awaited_payout o cross join lateral (select console.due_day(o.pays_on, 3) as due_on offset 0) d
         where not o.is_rest and o.pays_on < last_day and d.due_on <= last_day
           and (select x.written_off_minor = 0 from tekil.payout x where x.payout_id = o.payout_id)
           and (select f.consequences <> 'held' from tekil.settlement_file f where f.file_id = o.file_id)
           and not exists (select from tekil.reconciliation_case c
                            where c.kind = 'payout_not_arrived' and c.subject = o.payout_id and c.state = 'open'
                              and c.opened_at < (select p.ends_at from period p))
        union all
        select concat_ws('/', 'clearing', i.provider_id, i.currency), 'clearing', i.provider_id::text, i.provider_id, null,
               tekil.clearing_balance(i.provider_id, i.currency, (select p.ends_at from period p)), i.currency, min(i.since)
          from tekil.clearing_item i where i.since < (select p.ends_at from period p) group by i.provider_id, i.currency)
    select last_day, i.*, c.note, c.operator_id, c.carried_at
      from items i
      left join lateral (select * from tekil.day_carry x where x.item = i.item and x.day in (select d.day from days d)
                          order by x.carried_at desc limit 1) c on true
    loop
        return next result;
    end loop;
end
$$;
revoke all on function tekil.day_checklist(date) from public;
