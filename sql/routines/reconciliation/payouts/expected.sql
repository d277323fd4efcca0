-- The payouts that a provider's files announce.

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
grant execute on function tekil.note_payouts(bigint) to tekil_engine;

-- What a settlement file's lines come to that should reach a bank account: by their payout's reference, or by merchant number, value
-- date and card scheme. A scheme whose refunds are more than its charges is netted with the others. known_id is the payout of
-- another file that has this reference: the provider has issued its file again, with more in it. What another file's payouts have already is
-- left out; that is looked for only of lines that settle nothing, which are few.
-- A line without a net amount counts with its gross amount less its fee.
-- The total is the exact sum, rounded once; remainder is the rest, in hundred-millionths of a minor unit.
create or replace function tekil.payout_sums(file_id bigint)
    returns table (reference text, merchant_no text, card_scheme text, currency text, pays_on date, total_minor bigint, remainder int, known_id uuid)
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select t.payout, t.merchant_no, t.scheme, t.currency, t.pays_on, round(t.total)::bigint, ((t.total - round(t.total)) * 1e8)::int,
           (select o.payout_id
              from tekil.payout o join tekil.settlement_file h on h.file_id = o.file_id
             where o.names[1] = t.payout and o.provider_id = t.provider_id and o.currency = t.currency and o.file_id <> payout_sums.file_id
               and h.consequences <> 'held' and coalesce(o.merchant_no = t.merchant_no, true)
               and o.pays_on between t.pays_on - 30 and t.pays_on + 30
             order by abs(o.pays_on - t.pays_on), o.payout_id limit 1)
      from (select g.provider_id, g.payout, g.merchant_no, g.scheme, g.currency, max(g.pays_on) as pays_on, sum(g.total) as total
              from (select s.provider_id, s.payout, s.merchant_no, s.currency, s.pays_on, s.total, s.is_told,
                           case when s.payout is null then s.pays_on end as day,
                           case when s.payout is null and min(s.total) over (partition by s.payout, s.merchant_no, s.currency, s.pays_on) > 0
                                then s.scheme end as scheme
                      from (select p.provider_id, p.payout, p.merchant_no, p.scheme, p.currency, p.pays_on, sum(p.total) as total,
                                   bool_and(p.is_told) as is_told
                              from (select * from tekil.payout_parts(payout_sums.file_id, tekil.unsummed_lines(payout_sums.file_id))
                                    union all
                                    select r.* from tekil.settlement_slice c
                                     cross join lateral jsonb_to_recordset(c.payout_parts) r (provider_id bigint, payout text, merchant_no text,
                                                            scheme text, currency text, pays_on date, total numeric, is_told boolean)
                                     where c.file_id = payout_sums.file_id) p
                             group by 1, 2, 3, 4, 5, 6) s) g
             group by g.provider_id, g.payout, g.merchant_no, g.scheme, g.currency, g.day
            having bool_and(g.is_told) and sum(g.total) <> 0 and max(g.pays_on) is not null) t
$$;
grant execute on function tekil.payout_sums(bigint) to tekil_engine;

-- The exact subtotals of tekil.payout_sums for these lines of a file, or for all if the ids are null. A line that names its
-- payout and has no value date has paysOn instead: the payout's date if the file gives it, else the line's own day.
create or replace function tekil.payout_parts(file_id bigint, line_ids bigint[])
    returns table (provider_id bigint, payout text, merchant_no text, scheme text, currency text, pays_on date, total numeric, is_told boolean)
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    select l.provider_id, l.other_refs ->> 'payout' as payout, l.other_refs ->> 'acquirerMerchant' as merchant_no,
           tekil.card_scheme(l.other_refs ->> 'cardBin') as scheme,
           n.currency, coalesce(l.value_date, (l.other_refs ->> 'paysOn')::date) as pays_on,
           sum(n.moved - coalesce(e.paid, 0)) + coalesce(sum(l.net_remainder), 0) * 1e-8 as total,
           bool_and(n.moved is not null) as is_told
      from tekil.file_lines(payout_parts.file_id, line_ids) l
     cross join lateral (
         select coalesce(l.net_currency, l.settled_currency, l.currency) as currency,
                coalesce(l.net_minor, coalesce(l.settled_minor, l.amount_minor) - case
                    when l.fee_currency = coalesce(l.settled_currency, l.currency) then l.fee_minor
                    when coalesce(l.fee_minor, 0) = 0 then 0 end) as moved) n
     cross join lateral (
         select case when (select m.line_id from tekil.settlement_match m where m.line_id = l.line_id) is null
                     then tekil.paid_elsewhere(l, n.moved) end as paid offset 0) e
     where l.is_booked and l.kind <> 'payout'
       and (l.value_date is not null or l.other_refs ? 'payout') and (e.paid = n.moved) is not true
     group by 1, 2, 3, 4, 5, 6
$$;
grant execute on function tekil.payout_parts to tekil_engine;

-- The payouts that a transaction report names for its lines, each with the net sum of all its lines in this file and in files that
-- have taken effect. A line that several reports list counts once. The payout's own row is not part of its sum.
create or replace function tekil.listed_payouts(file_id bigint)
    returns table (reference text, currency text, pays_on date, total_minor bigint)
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select n.reference, coalesce(l.net_currency, l.settled_currency, l.currency), max(i.pays_on),
           round(sum(m.moved) + coalesce(sum(l.net_remainder), 0) * 1e-8)::bigint
      from (select distinct x.provider_id, x.reference from tekil.payout_line x where x.file_id = listed_payouts.file_id) n
     cross join lateral (select x.line_id, max(x.pays_on) as pays_on
                           from tekil.payout_line x join tekil.settlement_file f on f.file_id = x.file_id
                          where x.provider_id = n.provider_id and x.reference = n.reference
                            and (f.consequences <> 'held' or f.file_id = listed_payouts.file_id)
                          group by x.line_id) i
     cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
     cross join lateral (select coalesce(l.net_minor, coalesce(l.settled_minor, l.amount_minor) - coalesce(l.fee_minor, 0)) as moved) m
     where not (l.kind = 'payout' and (l.provider_ref = n.reference
                                       or l.provider_ref is null and l.provider_type not in ('payout_reversal', 'payout_failure', 'payout_cancel')))
     group by 1, 2
$$;

-- The card scheme of a BIN, by which acquirers split their payouts. Null if it is none of these.
create or replace function tekil.card_scheme(bin text) returns text
    language sql immutable parallel safe
    return case left(bin, 1) when '4' then 'visa' when '5' then 'mastercard' when '2' then 'mastercard' when '9' then 'troy'
                             when '3' then 'amex' end;
grant execute on function tekil.card_scheme(text) to tekil_engine;

-- How much of this line's movement another file has put into a payout; null if none has. That is all of it, unless this line is the first
-- to give the fee or the net amount.
create or replace function tekil.paid_elsewhere(told tekil.settlement_line, moved_minor bigint) returns bigint
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
    select case when bool_or(x.net_minor is not null or x.fee_minor is not null) then moved_minor
                else min(coalesce(x.settled_minor, x.amount_minor)) end
      from tekil.told_elsewhere(told) t (file_id)
     cross join lateral (
         select x.* from tekil.settlement_line x
          where x.payment_id = (told).payment_id and x.file_id = t.file_id
            and (x.kind, x.currency, x.amount_minor) = ((told).kind, (told).currency, (told).amount_minor)
         union all
         select x.* from tekil.settlement_line x
          where (told).payment_id is null and x.payment_id is null and x.provider_id = (told).provider_id
            and x.currency = (told).currency and x.amount_minor = (told).amount_minor and x.file_id = t.file_id
            and x.kind = (told).kind and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')) x
     -- Release 0.2.0 expected no payout from lines without a net amount.
     where x.value_date is not null
       and (x.net_minor is not null or exists (select from tekil.payout p where p.file_id = t.file_id)
            or exists (select from tekil.payout_change c where c.file_id = t.file_id))
$$;
grant execute on function tekil.paid_elsewhere(tekil.settlement_line, bigint) to tekil_engine;

-- What a bank account is called in every format: in capitals, without the blanks and strokes that some write into it.
create or replace function tekil.account_name(told text) returns text
    language sql immutable
begin atomic
    select upper(regexp_replace(coalesce(told, ''), '[^A-Za-z0-9]', '', 'g') collate "C");
end;
grant execute on function tekil.account_name(text) to tekil_engine;

-- Whether two names may be one bank account; null if either is missing. Formats write an account as an IBAN, as a bank code and a number,
-- or as the number alone, so names of different lengths are compared by their last digits.
create or replace function tekil.same_account(one text, other text) returns boolean
    language sql immutable
begin atomic
    select case when same_account.one = '' or same_account.other = '' then null
                when length(same_account.one) = length(same_account.other) then same_account.one = same_account.other
                else right(d.one, d.size) = right(d.other, d.size) and d.size > 0 end
      from (select x.one, x.other, least(6, length(x.one), length(x.other)) as size
              from (select regexp_replace(same_account.one, '[^0-9]', '', 'g') as one,
                           regexp_replace(same_account.other, '[^0-9]', '', 'g') as other) x) d;
end;
