-- needs: clearing/posting/posted_leg clearing/lines/line_owners clearing/lines/line_day
-- Notes and returns the fees of payouts that this file repeats, where the first report had none. Stripe's payouts report lacks them.
create or replace function tekil.late_fees(file bigint, owners tekil.line_owners) returns tekil.settlement_leg[]
    language sql
    set search_path = pg_catalog
    set jit = off
as $$
    with late as (
        update tekil.clearing_line c set added_minor = -(r.replacement ->> 'fee_minor')::bigint
          from tekil.settlement_repeat r cross join lateral (select * from tekil.settlement_line x where x.line_id = r.line_id offset 0) l
         where r.file_id = file and r.replacement ->> 'kind' = 'payout' and (r.replacement ->> 'fee_minor')::bigint <> 0
           and c.line_id = r.line_id and l.fee_minor is null and c.added_minor = 0
        returning c.*, l.provider_ref, tekil.line_day(l.event_at, l.value_date, owners.file_zone, owners.ledger_zone) as day,
                  coalesce((select w.merchant_id from tekil.withdrawal w where w.withdrawal_id = l.withdrawal_id and owners.merchant_pays_fees),
                           owners.fee_merchant) as merchant_id)
    select array_agg(tekil.leg('late_fee', case when l.merchant_id is null then 'fees' else 'collection' end, 'clearing', -l.added_minor, l.currency,
                               l.day, l.merchant_id, line_id => l.line_id, file_id => file, reference => l.provider_ref))
      from late l
$$;
revoke all on function tekil.late_fees from public;
