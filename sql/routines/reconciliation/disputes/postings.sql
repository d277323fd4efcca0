-- What disputes post, and the cases of those that operators must book.

-- Posts what the ledger lacks of a payment's disputes. The account that the payment credited pays, and owes what it lacks.
-- Suspense stands in for a closed account, and is repaid first on a win. The caller holds the payment.
create or replace function tekil.post_disputes(paid tekil.payment, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    leg record;
    id uuid;
    source record;
    accounts bigint[];
begin
    for leg in
        select d.dispute_id, d.currency, l.*
          from tekil.dispute_differences(paid) d
         cross join lateral (
               select case when a.status <> 'open' then d.amount_minor else least(0, greatest(d.amount_minor, -d.suspense_minor)) end as minor
                 from tekil.account a where a.account_id = paid.collection_account_id) s
         cross join lateral (values ('chargeback', null, d.amount_minor - s.minor), ('chargeback', 'suspense', s.minor),
                                    ('fee', tekil.dispute_fee_purpose(paid, d.currency), d.fee_minor)) l (kind, purpose, minor)
         where l.minor <> 0 order by l.kind, l.minor, d.dispute_id
    loop
        -- Before fees and suspense, as payments and tekil.lock_accounts lock them.
        perform from tekil.account a where a.account_id in (paid.account_id, paid.collection_account_id) order by a.account_id for no key update;
        id := gen_random_uuid();
        accounts := array[case when leg.purpose is null then paid.collection_account_id
                               else tekil.owner_account(leg.purpose, leg.currency, null, paid.merchant_id) end,
                          tekil.system_account('clearing', leg.currency, paid.provider_id)];
        if leg.minor < 0 then
            accounts := array[accounts[2], accounts[1]];
        end if;
        select * into source from tekil.dispute_source(paid.operation_id, leg.minor);
        perform tekil.post_dated(array[row (id, leg.kind, paid.operation_id, null, posted_by)::tekil.transaction_row],
            array[row (id, 'entry', 1, accounts[1], -abs(leg.minor), leg.currency, null),
                  row (id, 'entry', 2, accounts[2], abs(leg.minor), leg.currency, null)]::tekil.effect_row[],
            case when source.day is null then clock_timestamp() else tekil.time_in_day(source.day) end,
            array[tekil.debt_movement_of(accounts[1], paid.operation_id, -abs(leg.minor)),
                  tekil.debt_movement_of(accounts[2], paid.operation_id, abs(leg.minor))]);
        insert into tekil.dispute_posting values (id, leg.dispute_id, paid.provider_id, leg.currency,
            case leg.kind when 'chargeback' then leg.minor else 0 end, case leg.purpose when 'suspense' then leg.minor else 0 end,
            case leg.kind when 'fee' then leg.minor else 0 end, source.line_id, source.day);
    end loop;
    insert into tekil.clearing_change select paid.operation_id where found;
end
$$;

-- What the ledger lacks of a payment's dispute records: the amounts that are posted without approval, and the fees of token
-- payments. A voided dispute always gets its postings back. A positive amount is money that the provider took.
create or replace function tekil.dispute_differences(paid tekil.payment)
    returns table (dispute_id uuid, currency text, amount_minor bigint, fee_minor bigint, suspense_minor bigint)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with own as (select * from tekil.dispute d where d.operation_id = (paid).operation_id),
    part (dispute_id, currency, amount_minor, fee_minor, suspense_minor) as (
        select d.dispute_id, d.currency, d.taken_minor, 0::bigint, 0::bigint from own d where d.currency = (paid).currency
        union all
        select d.dispute_id, d.fee_currency, 0, d.fee_minor, 0 from own d where (paid).source <> 'account'
        union all
        -- The line's fee was posted before it named a payment.
        select d.dispute_id, d.fee_currency, 0, -c.fee_minor, 0 from own d join tekil.clearing_line c on c.line_id = any (d.line_ids)
         where (paid).source <> 'account'
        union all
        select d.dispute_id, p.currency, -p.amount_minor, -p.fee_minor, p.suspense_minor from own d join tekil.dispute_posting p using (dispute_id))
    select p.dispute_id, p.currency,
           case when d.status = 'voided' or tekil.posts_disputes(paid, array(select x from tekil.dispute x where x.operation_id = (paid).operation_id))
                then sum(p.amount_minor) else 0 end::bigint, sum(p.fee_minor)::bigint, sum(p.suspense_minor)::bigint
      from part p join own d using (dispute_id) group by p.dispute_id, p.currency, d.status
$$;
grant execute on function tekil.dispute_differences(tekil.payment) to tekil_engine;

-- Whether these disputes of a payment are posted without an approval. Otherwise operators book them from a chargeback case:
-- the payment is from an account, is not Completed, has a second charge or a booked chargeback or decline, or only events and entries
-- claim more than it charged.
create or replace function tekil.posts_disputes(paid tekil.payment, disputes tekil.dispute[]) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select (paid).source <> 'account' and (paid).status = 'Completed'
       and not exists (select from tekil.reconciliation_case_fact f
                        where f.kind = 'duplicate_charge' and f.subject = (paid).operation_id and not f.is_voided)
       and not exists (select from tekil.case_booking b where b.operation_id = (paid).operation_id and (b.kind = 'chargeback' or b.movement like 'decline %'))
       and not exists (select from tekil.case_booking b join tekil.reconciliation_case c using (case_id), unnest(disputes) d
                        where b.provider_id = (paid).provider_id and b.kind = 'chargeback' and c.line_id = any (d.line_ids))
       and (select sum(d.taken_minor) > coalesce((paid).captured_minor, (paid).amount_minor) and bool_or(d.taken_minor > 0 and d.line_ids = '{}')
              from unnest(disputes) d where d.currency = (paid).currency) is not true
$$;
grant execute on function tekil.posts_disputes(tekil.payment, tekil.dispute[]) to tekil_engine;

-- Whose account bears a payment's dispute fees: `collection` or `fees`. Once one is posted, that account stays, so a returned fee
-- goes to whoever paid it. A merchant who keeps the payment's currency has no account for a fee in another.
create or replace function tekil.dispute_fee_purpose(paid tekil.payment, fee_currency text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case when coalesce(
               (select bool_and(a.purpose <> 'fees')
                  from tekil.dispute d join tekil.dispute_posting p using (dispute_id)
                 cross join lateral (select * from tekil.ledger_entry x where x.transaction_id = p.transaction_id offset 0) e
                  join tekil.account a on a.account_id = e.account_id
                 where d.operation_id = (paid).operation_id and p.fee_minor <> 0 and p.currency = fee_currency),
               v.merchant_pays_fees and (fee_currency = (paid).currency or v.payout_merchant_id is not null)) then 'collection' else 'fees' end
      from tekil.provider v where v.provider_id = (paid).provider_id
$$;

-- The line that dates a dispute's posting: one in its direction that is being applied, or else a voided one whose posting it reverses.
-- Nulls if an event or an operator caused it.
create or replace function tekil.dispute_source(payment uuid, minor bigint, out line_id bigint, out day date)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select s.line_id, s.day
      from (select 1, l.line_id, tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), v.settlement_zone, k.time_zone)
              from tekil.settlement_line l join tekil.provider v using (provider_id) cross join tekil.ledger_calendar k
             where l.payment_id = payment and l.kind = case when minor > 0 then 'chargeback' else 'chargeback_reversal' end
               and exists (select from tekil.settlement_consequence c where c.file_id = l.file_id and c.state = 'pending' and c.line_id = l.line_id)
            union all
            select 2, p.line_id, p.source_date from tekil.dispute d join tekil.dispute_posting p using (dispute_id)
             where d.operation_id = payment and p.line_id is not null and not exists (select from tekil.settlement_line l where l.line_id = p.line_id)
             group by p.line_id, p.source_date having -minor in (sum(p.amount_minor), sum(p.fee_minor))) s (place, line_id, day)
     order by s.place, s.day desc limit 1
$$;

-- Keeps one case open while operators have something to book for a payment's disputes: chargeback if the provider took money,
-- else chargeback_reversed. A case that operators closed opens again only on new evidence.
create or replace function tekil.review_chargeback_cases(paid tekil.payment, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    lines constant bigint[] := array(select unnest(d.line_ids) from tekil.dispute d where d.operation_id = paid.operation_id order by 1);
    wanted text;
    unbooked text;
    newest tekil.settlement_line;
begin
    select case when bool_or(u.minor < 0) then 'chargeback' when count(*) > 0 then 'chargeback_reversed' end,
           string_agg(u.minor || ' ' || u.currency, ', ' order by u.movement, u.currency) into wanted, unbooked
      from (select m.movement, m.currency, m.amount_minor - (
                   select coalesce(sum(b.amount_minor), 0) from tekil.case_booking b
                    where b.provider_id = paid.provider_id and b.movement = m.movement and b.currency = m.currency) as minor
              from tekil.chargeback_movements(paid.operation_id) m) u
     where u.minor <> 0;
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.state = 'open' and c.kind in ('chargeback', 'chargeback_reversed')
       and (c.subject = paid.operation_id and c.kind is distinct from wanted or c.operation_id is null and c.line_id = any (lines));
    if wanted is null then
        return;
    end if;
    select * into newest from tekil.settlement_line l where l.line_id = any (lines)
     order by (l.amount_minor < 0) <> (wanted = 'chargeback'), l.line_id desc limit 1;
    perform tekil.open_subject_cases(array[wanted], array[paid.operation_id], array[paid.operation_id], array[newest.line_id],
                array[unbooked || ' from lines ' || lines::text || ' and ' || count(*) || ' disputes' || coalesce(', report ' || (
            select max(r.report_id) from tekil.dispute_report r where r.operation_id = paid.operation_id and jsonb_array_length(r.movements) > 2), '')],
                array[jsonb_strip_nulls(jsonb_build_object('fileId', newest.file_id, 'physicalLine', newest.physical_line,
                    'file', (select f.name from tekil.settlement_file f where f.file_id = newest.file_id), 'lineId', newest.line_id,
                    'kind', coalesce(newest.kind, 'chargeback'), 'providerReference', coalesce(newest.provider_ref, max(d.reference)),
                    'merchantReference', newest.merchant_ref, 'amountMinor', coalesce(newest.amount_minor, -max(d.amount_minor)),
                    'currency', coalesce(newest.currency, max(d.currency))))], instance)
       from tekil.dispute d where d.operation_id = paid.operation_id having count(*) > 0;
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c where c.operation_id = paid.operation_id and c.kind = wanted));
end
$$;

-- What operators have to book for a payment's disputes, before earlier bookings are deducted. See tekil.case_movements.
-- The disputes of extra charges are a movement of their own, which is booked to suspense.
create or replace function tekil.chargeback_movements(payment uuid) returns table (movement text, amount_minor bigint, currency text)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with own as (select * from tekil.dispute d where d.operation_id = payment)
    select m.movement, sum(m.minor)::bigint, m.currency
      from (select case when d.merchant_id is null then 'extra ' else '' end || 'chargebacks ' || payment, -d.taken_minor, d.currency from own d
            union all
            select 'chargebacks ' || payment, p.amount_minor, p.currency from own d join tekil.dispute_posting p using (dispute_id)
            union all
            -- Earlier bookings count even where no dispute has their currency, or their line had no payment then.
            select b.movement, 0, b.currency from tekil.case_booking b where b.operation_id = payment and b.kind = 'chargeback'
            union all
            select b.movement, 0, b.currency
              from own d
              join tekil.case_booking b on b.provider_id = d.provider_id and b.kind = 'chargeback' and b.operation_id is null
              join tekil.reconciliation_case c on c.case_id = b.case_id and c.line_id = any (d.line_ids)) m (movement, minor, currency)
     group by m.movement, m.currency
$$;

-- The disputes of a dispute_contradicted case that are still Won, each with the entry of record_dispute that confirms its report.
create or replace function tekil.contradicted_disputes(c tekil.reconciliation_case)
    returns table (amount_minor bigint, doubted_minor bigint, entry jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    select least(max(a.minor), d.amount_minor), least(max(a.minor), d.amount_minor - d.taken_minor),
           jsonb_build_object('dispute', jsonb_build_object('disputeId', d.dispute_id,
               'status', case when bool_and((f.facts ->> 'proof' = 'disputed') is true) then 'disputed' else 'dispute_lost' end))
      from tekil.reconciliation_case_fact f, tekil.dispute_of(c.operation_id, f.facts ->> 'providerReference') d,
           abs((f.facts ->> 'amountMinor')::bigint) a (minor)
     where f.case_id = c.case_id and d.status = 'won'
       -- A later file that lists a further chargeback, and its reversal too, has settled the question.
       and (select count(*) <= greatest(1, count(*) filter (where s.imported_at < f.at), (
                       select max(jsonb_array_length(r.movements) + 1) / 2 from tekil.dispute_report r where r.operation_id = c.operation_id))
              from tekil.settlement_line l join tekil.settlement_file s using (file_id) where l.line_id = any (d.line_ids) and l.amount_minor < 0)
     group by d.dispute_id, d.amount_minor, d.taken_minor order by min(f.at);
end
$$;
