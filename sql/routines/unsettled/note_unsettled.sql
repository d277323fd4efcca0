-- needs: clearing/lines/line_owners days/business_day payments/collection_account
-- Notes the money of these lines that is not available yet. A line without a value date has that of its file's payout; failing that,
-- it waits for a dated report, or 30 days. Tekil's own file format lists booked money. A merchant who withdraws only settled money
-- gets rows for available sales too, which last until the file's reserves and payouts are posted.
create or replace function tekil.note_unsettled(file tekil.settlement_file, line_ids bigint[], owners tekil.line_owners) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    today constant date := tekil.business_day(clock_timestamp());
    file_day constant date := case file.profile when 'tekil-bank' then today
                                   else (select max(p.pays_on) from tekil.payout p where p.file_id = file.file_id) end;
    strict_merchants constant bigint[] := array(select m.merchant_id from tekil.merchant m where m.withdraws_settled_only);
begin
    insert into tekil.unsettled_line
    select l.line_id, p.merchant_id,
           case when k.is_converted then tekil.collection_account(p.merchant_id, c.currency) else p.collection_account_id end,
           case when c.currency <> p.currency and not k.is_converted then l.amount_minor
                else c.claimed_minor - c.adjusted_minor - case when owners.merchant_pays_fees then c.fee_minor else 0 end end,
           p.created_at, l.available_on
      from (select x.*, coalesce(x.value_date, file_day, coalesce(x.event_at::date, x.booking_date, today) + 30) as available_on
              from tekil.settlement_line x where x.line_id = any (line_ids) and x.payment_id is not null) l
     cross join lateral (select * from tekil.clearing_line x where x.line_id = l.line_id offset 0) c
     cross join lateral (select * from tekil.payment x where x.operation_id = l.payment_id offset 0) p
     cross join lateral (select c.currency <> p.currency and owners.payout_merchant is not null as is_converted) k
     where (l.available_on > today or cardinality(strict_merchants) > 0) and c.claimed_minor <> 0 and p.source <> 'account'
       and (l.available_on > today or l.kind = 'sale' and p.merchant_id = any (strict_merchants))
    on conflict (line_id) do update set merchant_id = excluded.merchant_id, account_id = excluded.account_id;
    update tekil.unsettled_line u set available_on = l.value_date
      from tekil.clearing_line c join tekil.settlement_line l using (line_id)
      join tekil.settlement_line o on o.payment_id = l.payment_id and o.kind = l.kind and o.value_date is null
     where c.line_id = any (line_ids) and c.claimed_minor = 0 and l.value_date is not null and u.line_id = o.line_id;
end
$$;
revoke all on function tekil.note_unsettled from public;
