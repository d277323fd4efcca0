-- needs: settlement/payouts/payout_sums settlement/payouts/merge_payouts settlement/payouts/change_payout settlement/payouts/offset_payouts settlement/payouts/fail_payouts settlement/withdrawals/return_failed_payouts
-- Applies what a file says of the payouts of other files, once it takes effect: more lines, deductions, trace ids and failures. Lines that
-- belong to such a payout have none of their own. It runs as the owner: an engine changes no amounts.
create or replace function tekil.grow_payouts(file_id bigint) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = grow_payouts.file_id);
    more record;
begin
    -- Where the file names its payouts itself, its lines are these, and only a payout that another report lists needs work.
    if file.kind <> 'settlement' or file.consequences = 'held'
       or exists (select from tekil.payout p where p.file_id = file.file_id and p.line_id is not null) then
        perform tekil.merge_payouts(file.file_id);
    else
        for more in select * from tekil.payout_sums(file.file_id) s where s.known_id is not null order by s.known_id loop
            delete from tekil.payout p
             where p.file_id = file.file_id and p.names[1] = more.reference and p.currency = more.currency
               and p.merchant_no is not distinct from more.merchant_no;
            perform tekil.change_payout(more.known_id, file.file_id, more.total_minor, more.remainder);
            update tekil.payout p set pays_on = more.pays_on where p.payout_id = more.known_id and p.pays_on < more.pays_on;
        end loop;
        perform tekil.offset_payouts(file.file_id);
    end if;
    update tekil.payout p set next_at = clock_timestamp()
     where p.payout_id in (select o.payout_id from tekil.payout o
                            where o.provider_id = file.provider_id and o.next_at is not null -- even if already due: see README.md
                              and o.names && array(select t.reference from tekil.payout_trace t where t.file_id = file.file_id)
                            order by o.payout_id for no key update);
    perform tekil.fail_payouts(file.provider_id);
    perform tekil.return_failed_payouts(file);
end
$$;
revoke all on function tekil.grow_payouts(bigint) from public;
grant execute on function tekil.grow_payouts(bigint) to tekil_engine;
