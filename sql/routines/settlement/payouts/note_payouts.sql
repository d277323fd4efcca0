-- needs: settlement/payouts/look_for_payouts settlement/files/note_span settlement/payouts/payout_sums settlement/payouts/grow_payouts
-- Notes what should come to a bank account by a provider's file: the payouts that it tells; where a settlement tells none,
-- what its lines come to. A payout row that returns money to the provider's balance is a negative payout, unless it says that it is a
-- reversal or has the reference of a payout. After a bank's statement, what is expected is looked for at once.
create or replace function tekil.note_payouts(file_id bigint) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    file tekil.settlement_file;
begin
    select * into file from tekil.settlement_file f where f.file_id = note_payouts.file_id;
    if file.kind = 'statement' then
        perform tekil.note_span(file.file_id);
        perform tekil.look_for_payouts(file.file_id);
        return;
    end if;
    insert into tekil.payout_failure (file_id, line_id, provider_id, reference, amount_minor, currency)
    select file.file_id, l.line_id, file.provider_id, r.reference, abs(coalesce(l.amount_minor, l.net_minor)), l.currency
      from tekil.settlement_line l
     cross join lateral (select case when file.kind = 'transactions' then l.provider_ref
                                     else coalesce(l.other_refs ->> 'modification', l.provider_ref) end as reference) r
     where l.file_id = file.file_id and l.is_booked
       and (l.provider_type = 'payout_reversal' or l.kind = 'payout' and l.amount_minor > 0 and (
                l.provider_type ~* 'revers|fail|cancel|return'
                or exists (select from tekil.payout p
                            where p.names[1] = r.reference and p.provider_id = l.provider_id and p.amount_minor = l.amount_minor)))
    on conflict do nothing;
    insert into tekil.payout (payout_id, provider_id, file_id, line_id, names, merchant_no, amount_minor, currency, pays_on, next_at)
    select gen_random_uuid(), file.provider_id, file.file_id, l.line_id,
           array(select n.name from unnest(array[m.first_name, nullif(l.other_refs ->> 'payout', m.first_name),
                                                 nullif(l.provider_ref, m.first_name), l.other_refs ->> 'modification',
                                                 l.other_refs ->> 'bank', l.other_refs ->> 'endToEnd']) with ordinality n (name, place)
                  where n.name !~ '^20[0-9]{6}$' order by n.place), -- a day names every payout of that day
           l.other_refs ->> 'acquirerMerchant', -m.moved, coalesce(l.net_currency, l.currency), m.pays_on,
           greatest(moment, m.pays_on::timestamptz)
      from tekil.settlement_line l
      join tekil.provider v on v.provider_id = l.provider_id
      cross join lateral (select -- In a transaction report, the net of a payout includes its fee, which the bank does not receive.
                                 coalesce(l.net_minor + case when file.kind = 'transactions' then coalesce(l.fee_minor, 0) else 0 end,
                                          l.amount_minor) as moved,
                                 -- In a transaction report, a manual payout may be one of the lines of another payout.
                                 case when file.kind = 'transactions' then l.provider_ref end as first_name,
                                 coalesce(l.value_date, l.booking_date,
                                          (l.event_at at time zone coalesce(v.settlement_zone, 'Europe/Istanbul'))::date) as pays_on) m
     where l.file_id = file.file_id and l.kind = 'payout' and l.is_booked and m.moved <> 0 and m.pays_on is not null
       and not exists (select from tekil.payout_failure x where x.line_id = l.line_id)
    on conflict do nothing; -- a void notes the files that remain again
    if file.kind = 'settlement' and not exists (select from tekil.payout p where p.file_id = file.file_id) then
        insert into tekil.payout (payout_id, provider_id, file_id, names, merchant_no, card_scheme, amount_minor, remainder, currency,
                                  pays_on, next_at)
        select gen_random_uuid(), file.provider_id, file.file_id, array_remove(array[s.reference], null), s.merchant_no, s.card_scheme,
               s.total_minor, s.remainder, s.currency, s.pays_on, greatest(moment, s.pays_on::timestamptz)
          from tekil.payout_sums(file.file_id) s
         where s.total_minor <> 0 and (s.known_id is null or file.consequences = 'held');
    end if;
    perform tekil.grow_payouts(file.file_id);
end
$$;
revoke all on function tekil.note_payouts(bigint) from public;
grant execute on function tekil.note_payouts(bigint) to tekil_engine;
