-- needs: settlement/payouts/account_name
-- The deposits that an entry of a bank's statement may take back: of the same money, not long before it, and with a reference that both
-- have; of the same account where that is short, since formats name accounts differently. What came before it goes first: money that was
-- taken back may come again under the same reference. Of a held file's entry also its own file's.
create or replace function tekil.reversed_deposits(told tekil.settlement_line) returns setof tekil.deposit
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_nestloop = on
    set enable_hashjoin = off
    set enable_mergejoin = off
as $$
    select (c.deposit).*
      from (
    select d as deposit, w.came_before, bool_or(w.came_before) over () as some_came_before
      from tekil.deposit d
      join tekil.settlement_line l on l.line_id = d.line_id
     cross join lateral (select coalesce(l.booking_date, l.value_date) <= coalesce((told).booking_date, (told).value_date) as came_before) w
     where d.currency = (told).currency and d.amount_minor = -(told).amount_minor
       and d.came_on between coalesce((told).booking_date, (told).value_date) - 90 and coalesce((told).booking_date, (told).value_date) + 3
       and (d.is_counted or d.place = 0 and d.file_id = (told).file_id
                            and not exists (select from tekil.deposit o where o.name = d.name and o.is_counted))
       and exists (select from unnest(array[l.other_refs ->> 'bank', l.other_refs ->> 'endToEnd', l.provider_ref, l.merchant_ref]) r (reference)
                    where r.reference ~ '[0-9]'
                      and (length(r.reference) >= 6 or d.account = tekil.account_name((told).other_refs ->> 'acquirerMerchant'))
                      and r.reference in ((told).other_refs ->> 'bank', (told).other_refs ->> 'endToEnd', (told).provider_ref,
                                          (told).merchant_ref, (told).original_ref))) c
     where c.came_before or not c.some_came_before
$$;
revoke all on function tekil.reversed_deposits(tekil.settlement_line) from public;
grant execute on function tekil.reversed_deposits(tekil.settlement_line) to tekil_engine;
