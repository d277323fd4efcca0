-- needs: settlement/payouts/listed_payouts settlement/payouts/same_payout
-- Expects the payouts that a transaction report lists by line, and leaves one row where several reports list the same payout.
-- Rows are merged when the file takes effect. The earlier row stays, because deposits may be
-- matched to it. The amount of a payout row replaces a sum of lines, which may be incomplete; otherwise the sum follows its lines.
create or replace function tekil.merge_payouts(file_id bigint) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = merge_payouts.file_id);
    own tekil.payout;
    kept tekil.payout;
begin
    insert into tekil.payout (payout_id, provider_id, file_id, names, amount_minor, currency, pays_on, next_at)
    select gen_random_uuid(), file.provider_id, file.file_id, array[s.reference], s.total_minor, s.currency, s.pays_on,
           greatest(clock_timestamp(), s.pays_on::timestamptz)
      from tekil.listed_payouts(file.file_id) s
     where s.total_minor <> 0
       and not exists (select from tekil.payout o join tekil.settlement_file h on h.file_id = o.file_id
                        where o.names[1] = s.reference and o.provider_id = file.provider_id and o.currency = s.currency
                          and o.pays_on between s.pays_on - 30 and s.pays_on + 30
                          and (h.consequences <> 'held' or h.file_id = file.file_id));
    if file.consequences = 'held'
       or not exists (select from tekil.settlement_file f where f.provider_id = file.provider_id and f.kind = 'transactions') then
        return;
    end if;
    for own in select * from tekil.payout p where p.file_id = file.file_id order by p.line_id nulls first, p.names collate "C" loop
        select * into kept from tekil.same_payout(own);
        continue when not found;
        delete from tekil.payout p where p.payout_id = own.payout_id;
        if kept.line_id is null and own.line_id is not null then
            update tekil.payout p
               set line_id = own.line_id, amount_minor = own.amount_minor, next_at = clock_timestamp(),
                   names = p.names || array_remove(own.names, p.names[1])
             where p.payout_id = kept.payout_id;
        elsif own.line_id is null and own.names[1] <> kept.names[1] then
            update tekil.payout p set names = own.names || p.names where p.payout_id = kept.payout_id;
        end if;
    end loop;
    update tekil.payout p set amount_minor = s.total_minor, pays_on = s.pays_on, next_at = clock_timestamp()
      from tekil.listed_payouts(file.file_id) s, tekil.settlement_file h
     where p.names[1] = s.reference and p.provider_id = file.provider_id and p.currency = s.currency and p.line_id is null
       and p.pays_on between s.pays_on - 30 and s.pays_on + 30
       and h.file_id = p.file_id and h.kind = 'transactions' and h.consequences <> 'held'
       and (p.amount_minor, p.pays_on) <> (s.total_minor, s.pays_on);
end
$$;
revoke all on function tekil.merge_payouts(bigint) from public;
