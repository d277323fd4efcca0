-- needs: clearing/clearing_id clearing/posting/missing_legs clearing/posting/posted_leg clearing/lines/line_owners clearing/lines/line_day settlement/files/told_elsewhere
-- The postings that depend on whose a line is, less what is posted. A manual match, or its undoing, moves them to the new owner.
create or replace function tekil.follow_lines(file tekil.settlement_file, line_ids bigint[], owners tekil.line_owners) returns tekil.settlement_leg[]
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    posted constant tekil.settlement_leg[] := array(
        select p.leg from tekil.posted_leg p
         where p.line_id = any (line_ids) and p.part in ('other_traffic', 'conversion', 'account_line', 'account_fee', 'returned_fee', 'moved_fee'));
    -- Switching other traffic off leaves earlier lines where they are.
    others constant bigint[] := case when owners.is_shared then owners.other_lines else owners.other_lines || array(
        select p.line_id from unnest(posted) p where p.part = 'other_traffic' group by p.line_id having sum(p.amount_minor) <> 0) end;
begin
    return tekil.missing_legs(array(
        select tekil.leg(w.part, w.debit, w.credit, w.amount_minor, w.currency, o.day, w.merchant_id, l.payment_id, l.line_id,
                   reference => l.other_refs ->> 'payout',
                   foreign_from => case when w.debit = 'other_traffic' and owners.payout_merchant is not null then coalesce(l.value_date, o.day) end)
          from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          left join lateral (select * from tekil.clearing_line x where x.line_id = i.line_id offset 0) c on true
          left join lateral (select * from tekil.payment x where x.operation_id = l.payment_id offset 0) p on true
          left join lateral (select * from tekil.settlement_posting x where x.transaction_id = tekil.clearing_id('fee', i.line_id::text) offset 0) f on true
         cross join lateral (
             select tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), owners.file_zone, owners.ledger_zone) as day,
                    l.payment_id is null and l.withdrawal_id is null and l.line_id = any (others) as is_other,
                    case when owners.merchant_pays_fees then coalesce(p.merchant_id, owners.fee_merchant) end as fee_merchant) o
         cross join lateral (
             select case when o.is_other then 'other_traffic' when o.fee_merchant is null then 'fees' else 'collection' end as fee_purpose,
                    case when owners.payout_merchant is null then 'exchange' else 'collection' end as exchange) a
         cross join lateral (
             select 'other_traffic', 'other_traffic', 'clearing', -c.claimed_minor, c.currency, null::bigint where o.is_other
             union all
             select 'account_line', 'account_settlement', 'clearing', -c.claimed_minor, c.currency, null where p.source = 'account'
             union all
             select 'conversion', a.exchange, 'clearing', s.amount_minor, s.currency, owners.payout_merchant
               from (values (l.amount_minor, l.currency), (-coalesce(l.settled_minor, c.claimed_minor), c.currency)) s (amount_minor, currency)
              where l.currency <> c.currency and c.claimed_minor <> 0 and not o.is_other and p.source is distinct from 'account'
             union all
             select s.part, s.debit, 'clearing', s.amount_minor, f.currency, s.merchant_id
               from (values ('returned_fee', f.debit, -f.amount_minor, f.merchant_id),
                            ('moved_fee', a.fee_purpose, f.amount_minor, o.fee_merchant)) s (part, debit, amount_minor, merchant_id)
              where (f.debit = 'other_traffic') <> o.is_other
                 or f.payment_id is distinct from l.payment_id and f.currency = l.currency and f.merchant_id is distinct from o.fee_merchant
             union all
             select 'account_fee', a.fee_purpose, 'account_settlement', s.fee_minor, coalesce(l.fee_currency, l.currency), o.fee_merchant
               from (select case when l.kind in ('fee', 'tax') then -coalesce(l.net_minor, l.amount_minor) else l.fee_minor end) s (fee_minor)
              where case when c.line_id is null and file.is_posted_whole and l.is_booked and s.fee_minor <> 0 then not exists (
                        select from tekil.settlement_line x, tekil.told_elsewhere(x) e (file_id)
                         where x.line_id = l.line_id
                           and (l.payment_id is null or exists (select from tekil.settlement_line y where y.payment_id = l.payment_id
                                                                   and y.file_id = e.file_id and y.line_id < l.line_id and y.fee_minor <> 0))) end
             ) w (part, debit, credit, amount_minor, currency, merchant_id)
         where w.amount_minor <> 0), posted);
end
$$;
revoke all on function tekil.follow_lines from public;
