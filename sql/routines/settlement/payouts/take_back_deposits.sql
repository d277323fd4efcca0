-- needs: settlement/payouts/reversed_deposits settlement/payouts/reverse_arrival
-- Takes back the deposits that these entries of statements reverse, and what arrived with them. It runs as the owner: an engine changes no deposits.
-- Locks: the payouts that such a deposit may be, so that none of them is found in it meanwhile.
create or replace function tekil.take_back_deposits(line_ids bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    told tekil.settlement_line;
    gone tekil.deposit;
begin
    perform from (select distinct d.currency, d.came_on
                    from tekil.settlement_line l cross join lateral tekil.reversed_deposits(l) d where l.line_id = any (line_ids)) g
      join tekil.payout p on p.currency = g.currency and p.pays_on between g.came_on - 90 and g.came_on + 3
     order by p.payout_id for no key update of p;
    for told in select * from tekil.settlement_line l where l.line_id = any (line_ids) order by l.line_id loop
        select * into gone from tekil.reversed_deposits(told) d where d.taken_back_by is null and d.is_counted;
        continue when not found;
        -- Another source tells again what was taken back already.
        continue when exists (
            select from tekil.reversed_deposits(told) d
              join tekil.settlement_line b on b.line_id = d.taken_back_by
              join tekil.settlement_file f on f.file_id = b.file_id
              join tekil.settlement_file o on o.file_id = told.file_id
             where (f.provider_id, f.profile, f.profile_version) is distinct from (o.provider_id, o.profile, o.profile_version) and (b.currency, b.amount_minor) = (told.currency, told.amount_minor)
               and coalesce(b.booking_date, b.value_date) = coalesce(told.booking_date, told.value_date));
        perform tekil.reverse_arrival(a.arrival_id, 'tekil', 'the bank took the deposit back')
           from tekil.deposit_arrival a where a.line_id = gone.line_id;
        update tekil.deposit d set taken_back_by = told.line_id where d.line_id = gone.line_id;
    end loop;
end
$$;
revoke all on function tekil.take_back_deposits(bigint[]) from public;
grant execute on function tekil.take_back_deposits(bigint[]) to tekil_engine;
