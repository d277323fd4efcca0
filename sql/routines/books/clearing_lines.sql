-- What each line of a report posts. A line is posted again as a difference when its payment or its owner changes.

-- Posts the next batch of a locked file's lines. A statement's entries are posted with their payouts and withdrawals.
create or replace function tekil.clear_file(file tekil.settlement_file, most int, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    is_generic constant boolean := (select v.kind = 'generic' from tekil.provider v where v.provider_id = file.provider_id);
    lines bigint[];
    listed bigint[];
    last_line bigint; -- null after the last batch
    legs tekil.settlement_leg[];
begin
    if file.kind = 'statement' then
        insert into tekil.clearing_change select d.withdrawal_id from tekil.deposit d where d.file_id = file.file_id and d.withdrawal_id is not null;
    elsif tekil.uses_clearing(file.provider_id) or file.kind = 'settlement' or file.sums @? '$.*.fee ? (@.double() != 0)'
          or exists (select from tekil.payout p where p.file_id = file.file_id) then
        lines := array(select l.line_id from tekil.settlement_line l
                        where l.file_id = file.file_id and l.line_id >> 8 >= file.cleared_line >> 8 and l.line_id > file.cleared_line
                        order by l.line_id >> 8, l.line_id limit most); -- as the index settlement_line_page has them
        most := least(most, tekil.lines_of_few_payers(file.provider_id, lines, most / 5));
        lines := lines[:most];
        -- The lines that it repeats matter where a payout is posted from its lines' sums.
        if file.known_count > 0 and (is_generic or exists (select from tekil.clearing_file f
                                                            where f.provider_id = file.provider_id and f.has_fractions)) then
            listed := array(select i.line_id from tekil.payout_line i
                             where i.file_id = file.file_id and i.line_id > file.cleared_line order by i.line_id limit most);
        end if;
        last_line := least(lines[most], listed[most]);
        if listed is not null then
            lines := array(select l from unnest(lines) l where (l > last_line) is not true);
            perform tekil.name_payouts_of_lines(file.file_id, listed);
        end if;
        if is_generic and file.has_account_payments is not true then
            file.has_account_payments := exists (
                select from tekil.settlement_line l
                 where l.line_id = any (lines) and (select p.source from tekil.payment p where p.operation_id = l.payment_id) = 'account');
        end if;
        legs := tekil.line_legs(file, lines, last_line is null);
        -- A payout may have arrived before the report of its lines.
        update tekil.clearing_payout c set is_due = true
          from tekil.payout p
         where p.payout_id = c.payout_id and p.provider_id = file.provider_id and not c.is_due
           and (p.file_id = file.file_id or p.names[1] = any (array(
                    select g.reference from tekil.clearing_group g where g.file_id = file.file_id
                    union select x.reference from tekil.clearing_line x where x.line_id = any (listed))));
        perform tekil.queue_merchant_payouts(file.provider_id, file.file_id) where last_line is null;
        perform tekil.post_settlement(file.provider_id, legs, posted_by);
    else
        file.has_account_payments := exists (select from tekil.settlement_line l where l.file_id = file.file_id and l.payment_id is not null);
    end if;
    update tekil.settlement_file f
       set cleared_line = last_line, has_account_payments = file.has_account_payments is true,
           posted_lines = case when last_line is not null then least(coalesce(f.posted_lines, 0) + cardinality(lines), f.inserted_count) end
     where f.file_id = file.file_id;
end
$$;

-- How many of these lines, from the first, have at most `payers` merchants who pay their fees. Null: all of them.
-- Each merchant has its own transaction, and the provider's payments wait while a batch's transactions are posted.
create or replace function tekil.lines_of_few_payers(provider bigint, line_ids bigint[], payers int) returns int
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    if payers = 0 or not (select v.merchant_pays_fees from tekil.provider v where v.provider_id = provider)
       or not exists (select from tekil.merchant offset payers) then
        return null;
    end if;
    return (select min(i.place) - 1
              from unnest(line_ids) with ordinality i (line_id, place)
             cross join lateral (select x.payment_id from tekil.settlement_line x
                                  where x.line_id = i.line_id offset 0) l
             cross join lateral (select x.merchant_id from tekil.payment x
                                  where x.operation_id = l.payment_id offset 0) p
             group by p.merchant_id order by 1 offset payers limit 1);
end
$$;

-- Records these lines of a report, and returns what the caller must post for them. Safe to repeat. is_last adds the file's repeated lines.
create or replace function tekil.line_legs(file tekil.settlement_file, lines bigint[], is_last boolean) returns tekil.settlement_leg[]
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    owners constant tekil.line_owners := tekil.owners_of_lines(file.provider_id, lines);
    legs tekil.settlement_leg[];
    followed tekil.settlement_leg[];
    fresh bigint[];
    special bigint[] := lines;
begin
    if tekil.uses_clearing(file.provider_id) then
        fresh := array(select unnest(lines) except select c.line_id from tekil.clearing_line c where c.line_id = any (lines));
        legs := tekil.note_lines(file, fresh, owners);
        perform tekil.queue_payouts_of_lines(array[file.file_id]) where cardinality(fresh) > 0;
        -- Most lines are a payment's only sale, and are complete now.
        special := array(
            select unnest(lines)
            except select c.line_id from tekil.clearing_line c where c.line_id = any (fresh) and c.claimed_minor is not null
            union select p.line_id from tekil.settlement_posting p where p.line_id = any (lines) and p.part <> 'fee');
        if cardinality(special) > 0 then
            legs := legs || tekil.claim_amounts(special, owners);
        end if;
        if is_last and file.known_count > 0 then
            legs := legs || tekil.late_fees(file.file_id, owners);
        end if;
        perform tekil.note_unsettled(file, lines, owners);
    end if;
    followed := case when cardinality(special) > 0 then tekil.follow_lines(file, special, owners) end;
    insert into tekil.clearing_change
    select l.id from unnest(followed) g,
           lateral (select coalesce(x.payment_id, x.withdrawal_id) from tekil.settlement_line x where x.line_id = g.line_id offset 0) l (id)
     where g.part not like '%fee' and l.id is not null;
    perform tekil.queue_foreign_shares(file.provider_id, min(l.foreign_from)) from unnest(legs || followed) l;
    return legs || followed;
end
$$;

-- Notes which of these new lines of one file pass through clearing, and returns their fees. Lines of payments from accounts
-- do not. A line without an operation does, unless the file's first thousand payments are all from accounts.
-- The fees of several payments with the same accounts, day and payout are one posting; see fee_batches.sql.
create or replace function tekil.note_lines(file tekil.settlement_file, line_ids bigint[], owners tekil.line_owners) returns tekil.settlement_leg[]
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    fees tekil.settlement_leg[];
begin
    with amounts as materialized (select * from tekil.line_amounts(file, line_ids, owners)),
    -- Who pays each fee, and the first line of its batch.
    lines as materialized (
        select l.*, o.is_other, o.fee_merchant, o.is_converted, d.debit,
               case when l.payment_id is not null and l.fee_minor <> 0 and count(*) over batch > 1 then min(l.line_id) over batch end as first_line
          from amounts l
         cross join lateral (
             select l.line_id = any (owners.other_lines) as is_other,
                    case when owners.merchant_pays_fees and l.line_id <> all (owners.other_lines) then coalesce(l.merchant_id, owners.fee_merchant) end
                        as fee_merchant,
                    -- A merchant who keeps the payment's currency pays the fee in it, at the line's rate.
                    owners.payout_merchant is null and l.paid_currency <> l.fee_currency is true as is_converted) o
         cross join lateral (select case when o.is_other then 'other_traffic' when o.fee_merchant is null or o.is_converted then 'fees'
                                         else 'collection' end as debit) d
        window batch as (partition by o.fee_merchant, l.day, l.payment_id is null, sign(l.fee_minor), d.debit collate "C",
                                      l.fee_currency collate "C", l.reference collate "C")),
    noted as (
        insert into tekil.clearing_line (line_id, provider_id, file_id, fee_minor, net_minor, currency, reference, fraction, claimed_minor, adjusted_minor,
                                         fee_batch_id, is_summed)
        select l.line_id, file.provider_id, file.file_id, l.fee_minor,
               -- The first report counted the gross amount for the payout, unless only this one names the payout.
               case when l.is_repeated and exists (
                             select from tekil.settlement_line o join tekil.clearing_line c on c.line_id = o.line_id
                              where o.payment_id = l.payment_id and o.file_id <> file.file_id and c.reference = l.reference)
                    then -l.fee_minor else l.net_minor end, l.currency, l.reference,
               case when abs(l.excess_minor) <= 2 then nullif(l.excess_minor * 100000000 - l.remainder, 0) end,
               case when l.is_plain then l.amount_minor end, case when l.is_plain then 0 end, tekil.fee_batch_id(l.first_line), true
          from lines l order by l.line_id),
    -- Each merchant's sales, by which reserves are divided.
    sales as (
        insert into tekil.provider_share as s (provider_id, currency, merchant_id, paid_currency, sales_minor, paid_minor)
        select file.provider_id, l.currency, l.merchant_id, case when owners.payout_merchant is null then l.paid_currency else l.currency end,
               sum(l.gross_minor), sum(case when owners.payout_merchant is null then l.amount_minor else l.gross_minor end)
          from lines l
         where l.kind = 'sale' and l.payment_id is not null and l.amount_minor > 0 and not l.is_repeated group by 2, 3, 4 order by 2, 3, 4
        on conflict (provider_id, currency, merchant_id, paid_currency) do update
           set sales_minor = s.sales_minor + excluded.sales_minor, paid_minor = s.paid_minor + excluded.paid_minor),
    batches as (
        insert into tekil.fee_batch (transaction_id, line_ids, payment_ids, amounts, fees)
        select tekil.fee_batch_id(l.first_line), array_agg(l.line_id), array_agg(l.payment_id), array_agg(l.fee_minor), count(*)
          from (select * from lines x where x.first_line is not null order by x.first_line, x.line_id) l group by l.first_line)
    -- One leg for each batch, and for each fee that is alone or converted.
    select array_agg(f.leg) into fees
      from (select tekil.leg('fee', l.debit, 'clearing', sum(l.fee_minor)::bigint, l.fee_currency, l.day, l.fee_merchant, reference => l.reference,
                             id => tekil.fee_batch_id(l.first_line))
              from lines l where l.first_line is not null group by l.first_line, l.debit, l.fee_currency, l.day, l.fee_merchant, l.reference
            union all
            select tekil.leg(f.part, f.debit, f.credit, f.amount_minor, f.currency, l.day, l.fee_merchant, l.payment_id, l.line_id, reference => l.reference,
                             foreign_from => case when l.is_other and owners.payout_merchant is not null then coalesce(l.value_date, l.day) end,
                             id => tekil.clearing_id(f.part, l.line_id::text))
              from lines l
             cross join lateral (values
                 ('fee', l.debit, 'clearing', case when l.first_line is null then l.fee_minor end, l.fee_currency),
                 ('converted_fee', 'collection', 'fees', case when l.is_converted and l.fee_merchant is not null
                      then round(l.fee_minor::numeric * l.amount_minor / nullif(l.gross_minor, 0))::bigint end,
                  l.paid_currency)) f (part, debit, credit, amount_minor, currency)
             where (l.first_line is null or l.is_converted) and f.amount_minor <> 0) f (leg);
    return fees;
exception when unique_violation then
    raise exception 'a void and an engine posted the same line at once' using errcode = 'serialization_failure';
end
$$;

-- The amounts of those lines that pass through clearing, in the currency of their payout.
-- This function and the next two have no settings, so that the statement of tekil.note_lines inlines them.
create or replace function tekil.line_amounts(file tekil.settlement_file, line_ids bigint[], owners tekil.line_owners)
    returns table (line_id bigint, payment_id uuid, merchant_id bigint, kind text, reference text, day date,
                   value_date date, is_repeated boolean, is_plain boolean, paid_currency text, amount_minor bigint,
                   currency text, gross_minor bigint, net_minor bigint, excess_minor bigint, remainder int,
                   fee_currency text, fee_minor bigint)
    language sql stable
as $$
    select l.line_id, l.payment_id,
           coalesce(p.merchant_id,
                    (select x.merchant_id from tekil.withdrawal x where x.withdrawal_id = l.withdrawal_id)),
           l.kind, l.other_refs ->> 'payout' as reference,
           tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), owners.file_zone, owners.ledger_zone),
           l.value_date, t.is_repeated,
           -- A payment's only line needs nothing of tekil.claim_amounts.
           p.is_only and l.kind = 'sale' and l.currency = m.currency and l.settled_minor is null
               and l.other_refs -> 'reserveMinor' is null as is_plain,
           p.currency as paid_currency, l.amount_minor, m.currency,
           case l.currency when m.currency then l.amount_minor
                else coalesce(l.settled_minor, m.net_minor + coalesce(l.fee_minor, 0)) end as gross_minor,
           case when l.kind = 'payout' then 0 else m.net_minor end as net_minor,
           coalesce(l.settled_minor, l.amount_minor) - coalesce(l.fee_minor, 0)
               - coalesce((l.other_refs ->> 'reserveMinor')::bigint, 0) - m.net_minor as excess_minor,
           coalesce(l.net_remainder, 0) - coalesce(
               case when l.payment_id is not null then l.other_refs ->> 'itemRemainder' end::int, 0) as remainder,
           coalesce(l.fee_currency, m.currency) as fee_currency,
           case when t.has_fee then 0
                -- Its dispute posts the fee, which an event may have reported first.
                when l.kind in ('chargeback', 'chargeback_reversal') and l.payment_id is not null
                     and l.amount_minor <> 0 and not t.is_repeated then 0
                when l.kind in ('fee', 'tax') then -m.net_minor
                else coalesce(l.fee_minor, 0) end as fee_minor
      from unnest(line_ids) i (line_id)
     cross join lateral (select x from tekil.settlement_line x where x.line_id = i.line_id offset 0) w (whole)
     cross join lateral (select (w.whole).*) l
      left join lateral (
          select x.merchant_id, x.source, x.currency,
                 not exists (select from tekil.settlement_line o
                              where o.payment_id = l.payment_id and o.line_id <> l.line_id offset 0) as is_only
            from tekil.payment x where x.operation_id = l.payment_id offset 0) p on true
     cross join lateral (
         select coalesce(l.net_currency, l.settled_currency, l.currency, l.fee_currency) as currency,
                coalesce(l.net_minor, coalesce(l.settled_minor, l.amount_minor, 0) - coalesce(l.fee_minor, 0))
                    as net_minor) m
     cross join lateral tekil.line_repetition(w.whole, p.is_only) t
     where l.is_booked and m.currency is not null
       and case when l.withdrawal_id is not null or l.kind in ('withdrawal', 'withdrawal_return')
                     or l.line_id = any (owners.other_lines) then true
                when l.payment_id is not null then p.source <> 'account'
                when file.has_account_payments then (select * from tekil.lists_card_payments(file.file_id))
                else true end
$$;

-- Whether another report lists the same movement as this line, and whether its fee counts there.
-- is_only: the line is its payment's only one; null without a payment.
create or replace function tekil.line_repetition(line tekil.settlement_line, is_only boolean)
    returns table (is_repeated boolean, has_fee boolean)
    language sql stable
as $$
    select count(*) > 0, bool_or(o.fee_minor is not null)
      from tekil.told_elsewhere(line) e (file_id)
      left join lateral (
          select x.* from tekil.settlement_line x where x.payment_id = line.payment_id
          union all
          select x.* from tekil.settlement_line x
           where line.payment_id is null and x.payment_id is null and x.provider_id = line.provider_id
             and x.currency = line.currency and x.amount_minor = line.amount_minor
             and x.provider_ref = line.provider_ref and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')) o
        on o.file_id = e.file_id and (o.kind, o.amount_minor) = (line.kind, line.amount_minor)
           and (o.line_id < line.line_id
                or exists (select from tekil.clearing_line c where c.line_id = o.line_id and c.fee_minor <> 0))
     where coalesce(not is_only, line.provider_ref is not null)
$$;

-- One row: whether any of a file's first thousand payments is not from an account.
create or replace function tekil.lists_card_payments(file bigint) returns setof boolean
    language sql stable
as $$
    select bool_or((select y.source <> 'account' from tekil.payment y where y.operation_id = n.payment_id))
      from (select x.payment_id from tekil.settlement_line x
             where x.file_id = file and x.payment_id is not null limit 1000) n
$$;

-- Completes rows of tekil.clearing_line. A line of a payment or a withdrawal claims its amount, unless another report has. Returns, once
-- per line, what changes the payout without any payment: adjustments, reserves, conversions, top-ups and loans.
create or replace function tekil.claim_amounts(line_ids bigint[], owners tekil.line_owners) returns tekil.settlement_leg[]
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    legs tekil.settlement_leg[];
begin
    with amounts as materialized (
        select c.line_id,
               case when l.withdrawal_id is not null then (
                        select case when exists (select from tekil.withdrawal_line o join tekil.clearing_line x using (line_id)
                                                  where o.withdrawal_id = w.withdrawal_id and o.file_id <> w.file_id and x.claimed_minor <> 0
                                                    and (o.is_return, o.amount_minor, o.provider_ref)
                                                        is not distinct from (w.is_return, w.amount_minor, w.provider_ref)) then 0
                                    when w.is_return then abs(g.gross_minor) else -abs(g.gross_minor) end
                          from tekil.withdrawal_line w where w.line_id = l.line_id)
                    when l.kind in ('fee', 'tax', 'payout', 'adjustment', 'reserve', 'conversion', 'entry') then 0
                    when exists (select from tekil.told_elsewhere(l) e (file_id)
                                  where e.file_id < l.file_id or l.payment_id is null
                                     or exists (select from tekil.settlement_line o join tekil.clearing_line x using (line_id)
                                                 where o.payment_id = l.payment_id and o.file_id = e.file_id and o.kind = l.kind
                                                   and x.claimed_minor <> 0))
                         or l.kind = 'sale' and (select m.line_id from tekil.settlement_match m where m.line_id = l.line_id) is null
                            and tekil.is_told_in_parts(l) then 0
                    -- A dispute's fee that was not posted with the line is posted with the dispute.
                    else g.gross_minor - case when l.kind like 'chargeback%' then coalesce(l.fee_minor, 0) - c.fee_minor else 0 end
                         + case when tekil.item_remainder(l.other_refs) <> 0 and l.currency = c.currency then tekil.item_carry(l) else 0 end
                    end as claimed_minor,
               case when c.adjusted_minor <> 0 then 0
                    when l.kind in ('adjustment', 'reserve', 'conversion') and l.provider_type is distinct from 'payout_reversal' then -g.gross_minor
                    when r.reserve_minor = 0 then 0
                    when exists (select from tekil.told_elsewhere(l) e (file_id)
                                  where l.payment_id is null
                                     or exists (select from tekil.settlement_line o join tekil.clearing_line x using (line_id)
                                                 where o.payment_id = l.payment_id and o.file_id = e.file_id and x.adjusted_minor <> 0)) then 0
                    else r.reserve_minor end as new_minor
          from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.clearing_line x where x.line_id = i.line_id and x.claimed_minor is null offset 0) c
          join tekil.settlement_line l on l.line_id = c.line_id
         cross join lateral (select coalesce((l.other_refs ->> 'reserveMinor')::bigint, 0) as reserve_minor) r
         cross join lateral (select case when coalesce(l.settled_currency, l.currency) = c.currency then coalesce(l.settled_minor, l.amount_minor)
                                         else coalesce(l.net_minor, 0) + coalesce(l.fee_minor, 0) + r.reserve_minor end as gross_minor) g),
    noted as (
        update tekil.clearing_line c set claimed_minor = a.claimed_minor, adjusted_minor = coalesce(c.adjusted_minor, 0) + a.new_minor
          from amounts a where c.line_id = a.line_id
        returning c.line_id, a.new_minor, c.currency as cleared_currency, c.reference),
    adjusted as (
        select l.*, n.new_minor, n.cleared_currency, n.reference,
               tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), owners.file_zone, owners.ledger_zone) as day,
               case when l.kind not in ('adjustment', 'conversion') then 'reserve'
                    when l.provider_type ~* '^(top.?up|inbound_transfer)' then case when owners.payout_merchant is null then 'bank' else 'merchant_bank' end
                    when l.provider_type ~* '^(financing|capital|loan|advance|anticipation)' then 'loans'
                    when owners.is_shared and l.kind = 'adjustment' and l.payment_id is null then 'other_traffic'
                    when owners.payout_merchant is not null then 'collection'
                    when l.kind = 'conversion' then 'exchange' else 'adjustments' end as purpose
          from noted n cross join lateral (select * from tekil.settlement_line x where x.line_id = n.line_id offset 0) l where n.new_minor <> 0),
    withheld as (
        insert into tekil.withheld_line select a.line_id, (a.other_refs ->> 'reserveUntil')::date from adjusted a where a.other_refs ? 'reserveUntil')
    select array_agg(tekil.leg('adjustment', a.purpose, 'clearing', a.new_minor, a.cleared_currency, a.day,
               case a.purpose when 'collection' then owners.payout_merchant
                              when 'reserve' then (select p.merchant_id from tekil.payment p where p.operation_id = a.payment_id) end,
               a.payment_id, a.line_id, reference => a.reference, id => tekil.clearing_id('adjustment', a.line_id::text),
               foreign_from => case when owners.payout_merchant is not null and a.purpose not in ('collection', 'reserve')
                                    then coalesce(a.value_date, a.day) end))
      into legs from adjusted a;
    return legs;
end
$$;

-- The postings that depend on whose a line is, less what is posted. A manual match, or its undoing, moves them to the new owner.
create or replace function tekil.follow_lines(file tekil.settlement_file, line_ids bigint[], owners tekil.line_owners) returns tekil.settlement_leg[]
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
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
          left join lateral (select * from tekil.line_fee x where x.line_id = i.line_id offset 0) f on true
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

-- Has a line's postings brought up to date, after its payment or its case has changed.
create or replace function tekil.clear_again(line bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.settlement_file f set cleared_line = least(f.cleared_line, line - 1) from tekil.settlement_line l
     where l.line_id = line and f.file_id = l.file_id
$$;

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
