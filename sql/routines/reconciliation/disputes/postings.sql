-- What disputes post, and the cases of those that operators must book.
--
-- The provider has already taken a chargeback's money, so the posting cannot be declined: the account that the payment
-- credited pays, and owes what it lacks. Only the difference to what is posted so far is ever written, so a win, a
-- repeated event and a voided file need no postings of their own. Where the evidence is doubtful, nothing is posted,
-- and operators book the dispute from a case.
--
-- Locks: the caller holds the payment. Its two accounts are locked before those of fees and suspense.

-- Posts what the ledger lacks of a payment's disputes, as one transaction for each leg: the chargeback, the part of it
-- that goes through suspense, and the fee. Suspense stands in for a closed account, and is repaid first on a win.
create or replace function tekil.post_disputes(paid tekil.payment, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    leg record;
begin
    for leg in
        select d.dispute_id, d.currency, l.kind, l.purpose, l.minor
          from tekil.dispute_differences(paid) d
         cross join lateral (
               select case when a.status <> 'open' then d.amount_minor
                           else least(0, greatest(d.amount_minor, -d.suspense_minor)) end as minor
                 from tekil.account a where a.account_id = paid.collection_account_id) suspense
         cross join lateral (
               values ('chargeback', null, d.amount_minor - suspense.minor),
                      ('chargeback', 'suspense', suspense.minor),
                      ('fee', tekil.dispute_fee_purpose(paid, d.currency), d.fee_minor)) l (kind, purpose, minor)
         where l.minor <> 0 order by l.kind, l.minor, d.dispute_id
    loop
        perform tekil.post_dispute_leg(paid, leg.dispute_id, leg.kind, leg.purpose, leg.minor, leg.currency, posted_by);
    end loop;
    if found then
        insert into tekil.clearing_change values (paid.operation_id);
    end if;
end
$$;

-- Moves `minor` from the account with this purpose to the provider's clearing account, or back if it is negative.
-- Without a purpose, that is the account that the payment credited.
create or replace function tekil.post_dispute_leg(paid tekil.payment, dispute uuid, kind text, purpose text,
    minor bigint, currency text, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    id constant uuid := gen_random_uuid();
    payer bigint;
    clearing bigint;
    debited bigint;
    credited bigint;
    source record;
begin
    perform from tekil.account a where a.account_id in (paid.account_id, paid.collection_account_id)
      order by a.account_id for no key update;
    payer := case when purpose is null then paid.collection_account_id
                  else tekil.owner_account(purpose, currency, null, paid.merchant_id) end;
    clearing := tekil.system_account('clearing', currency, paid.provider_id);
    debited := case when minor > 0 then payer else clearing end;
    credited := case when minor > 0 then clearing else payer end;

    select * into source from tekil.dispute_source(paid.operation_id, minor);
    perform tekil.post_dated(
        array[tekil.transaction_row(transaction_id => id, kind => kind, payment_id => paid.operation_id,
                                    posted_by => posted_by)],
        tekil.entry_pair(id, debited, credited, abs(minor), currency),
        source.day,
        array[tekil.debt_movement_of(debited, paid.operation_id, -abs(minor)),
              tekil.debt_movement_of(credited, paid.operation_id, abs(minor))],
        payment => case kind when 'chargeback' then paid.operation_id end, is_urgent => kind = 'chargeback');

    insert into tekil.dispute_posting (
           transaction_id, dispute_id, provider_id, currency, line_id, source_date,
           amount_minor, suspense_minor, fee_minor)
    select id, dispute, paid.provider_id, currency, source.line_id, source.day,
           case kind when 'chargeback' then minor else 0 end as amount_minor,
           case purpose when 'suspense' then minor else 0 end as suspense_minor,
           case kind when 'fee' then minor else 0 end as fee_minor;
end
$$;

-- What the ledger lacks of a payment's dispute records. A positive amount is money that the provider took.
-- It counts only where no approval is needed, but a voided dispute's postings are always reversed.
create or replace function tekil.dispute_differences(paid tekil.payment)
    returns table (dispute_id uuid, currency text, amount_minor bigint, fee_minor bigint, suspense_minor bigint)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with own as (select * from tekil.dispute d where d.operation_id = (paid).operation_id),
    part (dispute_id, currency, amount_minor, fee_minor, suspense_minor) as (
        -- What the provider took,
        select d.dispute_id, d.currency, d.taken_minor, 0::bigint, 0::bigint
          from own d where d.currency = (paid).currency
        union all
        -- and its fee, for a token payment,
        select d.dispute_id, d.fee_currency, 0, d.fee_minor, 0 from own d where (paid).source <> 'account'
        union all
        -- less a line's fee that was posted before it named a payment,
        select d.dispute_id, d.fee_currency, 0, -c.fee_minor, 0
          from own d join tekil.clearing_line c on c.line_id = any (d.line_ids) where (paid).source <> 'account'
        union all
        -- less what is posted so far.
        select d.dispute_id, p.currency, -p.amount_minor, -p.fee_minor, p.suspense_minor
          from own d join tekil.dispute_posting p using (dispute_id))
    select p.dispute_id, p.currency,
           case when d.status = 'voided' or tekil.posts_disputes(
                         paid, array(select x from tekil.dispute x where x.operation_id = (paid).operation_id))
                then sum(p.amount_minor) else 0 end::bigint,
           sum(p.fee_minor)::bigint, sum(p.suspense_minor)::bigint
      from part p join own d using (dispute_id)
     group by p.dispute_id, p.currency, d.status
$$;
grant execute on function tekil.dispute_differences(tekil.payment) to tekil_engine;

-- Whether these disputes of a payment are posted without an approval. Otherwise operators book them from a case.
create or replace function tekil.posts_disputes(paid tekil.payment, disputes tekil.dispute[]) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select -- It is a Completed token payment,
           (paid).source <> 'account' and (paid).status = 'Completed'
           -- without a second charge,
           and not exists (select from tekil.reconciliation_case_fact f
                            where f.kind = 'duplicate_charge' and f.subject = (paid).operation_id and not f.is_voided)
           -- of which operators have booked no chargeback or decline,
           and not exists (select from tekil.case_booking b
                            where b.operation_id = (paid).operation_id
                              and (b.kind = 'chargeback' or b.movement like 'decline %'))
           -- not even from a line that named no payment then,
           and not exists (select from tekil.case_booking b join tekil.reconciliation_case c using (case_id),
                                       unnest(disputes) d
                            where b.provider_id = (paid).provider_id and b.kind = 'chargeback'
                              and c.line_id = any (d.line_ids))
           -- and only settlement lines can prove that more was taken than charged.
           and (select sum(d.taken_minor) > coalesce((paid).captured_minor, (paid).amount_minor)
                       and bool_or(d.taken_minor > 0 and d.line_ids = '{}')
                  from unnest(disputes) d where d.currency = (paid).currency) is not true
$$;
grant execute on function tekil.posts_disputes(tekil.payment, tekil.dispute[]) to tekil_engine;

-- Whose account bears a payment's dispute fees: `collection` or `fees`.
create or replace function tekil.dispute_fee_purpose(paid tekil.payment, fee_currency text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case when coalesce(
               -- Once a fee is posted, its account stays, so that a returned fee goes to whoever paid it.
               (select bool_and(a.purpose <> 'fees')
                  from tekil.dispute d join tekil.dispute_posting p using (dispute_id)
                 cross join lateral (select * from tekil.ledger_entry x
                                      where x.transaction_id = p.transaction_id offset 0) e
                  join tekil.account a on a.account_id = e.account_id
                 where d.operation_id = (paid).operation_id and p.fee_minor <> 0 and p.currency = fee_currency),
               -- A merchant who keeps the payment's currency has no account for a fee in another.
               v.merchant_pays_fees and (fee_currency = (paid).currency or v.payout_merchant_id is not null))
           then 'collection' else 'fees' end
      from tekil.provider v where v.provider_id = (paid).provider_id
$$;

-- The line that dates a dispute's posting. Nulls if an event or an operator caused it.
create or replace function tekil.dispute_source(payment uuid, minor bigint, out line_id bigint, out day date)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select s.line_id, s.day
      from (-- A line in the posting's direction that is being applied,
            select 1, l.line_id,
                   tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), v.settlement_zone, k.time_zone)
              from tekil.settlement_line l join tekil.provider v using (provider_id) cross join tekil.ledger_calendar k
             where l.payment_id = payment
               and l.kind = case when minor > 0 then 'chargeback' else 'chargeback_reversal' end
               and exists (select from tekil.settlement_consequence c
                            where c.file_id = l.file_id and c.state = 'pending' and c.line_id = l.line_id)
            union all
            -- or else a voided one whose posting it reverses.
            select 2, p.line_id, p.source_date from tekil.dispute d join tekil.dispute_posting p using (dispute_id)
             where d.operation_id = payment and p.line_id is not null
               and not exists (select from tekil.settlement_line l where l.line_id = p.line_id)
             group by p.line_id, p.source_date
            having -minor in (sum(p.amount_minor), sum(p.fee_minor))) s (place, line_id, day)
     order by s.place, s.day desc limit 1
$$;

-- Keeps one case open while operators have something to book for a payment's disputes: chargeback if the provider took
-- money, else chargeback_reversed.
create or replace function tekil.review_chargeback_cases(paid tekil.payment, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    lines constant bigint[] := array(
        select unnest(d.line_ids) from tekil.dispute d where d.operation_id = paid.operation_id order by 1);
    wanted text;
    unbooked text;
begin
    select case when bool_or(u.minor < 0) then 'chargeback' when count(*) > 0 then 'chargeback_reversed' end,
           string_agg(u.minor || ' ' || u.currency, ', ' order by u.movement, u.currency)
      into wanted, unbooked
      from (select m.movement, m.currency, m.amount_minor - (
                       select coalesce(sum(b.amount_minor), 0) from tekil.case_booking b
                        where b.provider_id = paid.provider_id and b.movement = m.movement and b.currency = m.currency)
                       as minor
              from tekil.chargeback_movements(paid.operation_id) m) u
     where u.minor <> 0;

    -- Close the case of the other kind, and those of lines that named no payment before.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.state = 'open' and c.kind in ('chargeback', 'chargeback_reversed')
       and (c.subject = paid.operation_id and c.kind is distinct from wanted
            or c.operation_id is null and c.line_id = any (lines));

    if wanted is not null then
        perform tekil.open_chargeback_case(wanted, paid, lines, unbooked, instance);
        perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c
                                          where c.operation_id = paid.operation_id and c.kind = wanted));
    end if;
end
$$;

-- Opens that case, with the facts of the newest line in its direction. One that operators have closed opens again only
-- when the summary of its evidence changes.
create or replace function tekil.open_chargeback_case(case_kind text, paid tekil.payment, lines bigint[], unbooked text,
    instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known record;
    newest tekil.settlement_line;
    evidence text;
    facts jsonb;
begin
    select count(*) as disputes, max(d.reference) as reference, max(d.amount_minor) as amount_minor,
           max(d.currency) as currency
      into known from tekil.dispute d where d.operation_id = paid.operation_id;
    if known.disputes = 0 then
        return;
    end if;
    select * into newest from tekil.settlement_line l where l.line_id = any (lines)
     order by (l.amount_minor < 0) <> (case_kind = 'chargeback'), l.line_id desc limit 1;

    evidence := unbooked || ' from lines ' || lines::text || ' and ' || known.disputes || ' disputes' || coalesce(
        ', report ' || (select max(r.report_id) from tekil.dispute_report r
                         where r.operation_id = paid.operation_id and jsonb_array_length(r.movements) > 2), '');
    facts := jsonb_strip_nulls(jsonb_build_object(
        'fileId', newest.file_id, 'file', (select f.name from tekil.settlement_file f where f.file_id = newest.file_id),
        'lineId', newest.line_id, 'physicalLine', newest.physical_line, 'kind', coalesce(newest.kind, 'chargeback'),
        'providerReference', coalesce(newest.provider_ref, known.reference), 'merchantReference', newest.merchant_ref,
        'amountMinor', coalesce(newest.amount_minor, -known.amount_minor),
        'currency', coalesce(newest.currency, known.currency)));
    perform tekil.open_subject_cases(array[case_kind], array[paid.operation_id], array[paid.operation_id],
                                     array[newest.line_id], array[evidence], array[facts], instance);
end
$$;

-- What operators have to book for a payment's disputes, before earlier bookings are deducted. See tekil.case_movements.
create or replace function tekil.chargeback_movements(payment uuid)
    returns table (movement text, amount_minor bigint, currency text)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with own as (select * from tekil.dispute d where d.operation_id = payment),
    part (movement, minor, currency) as (
        -- What the provider took. The disputes of extra charges are a movement of their own, booked to suspense.
        select case when d.merchant_id is null then 'extra ' else '' end || 'chargebacks ' || payment, -d.taken_minor,
               d.currency
          from own d
        union all
        -- Less what was posted without approval.
        select 'chargebacks ' || payment, p.amount_minor, p.currency
          from own d join tekil.dispute_posting p using (dispute_id)
        union all
        -- Earlier bookings count even where no dispute has their currency, or their line had no payment then.
        select b.movement, 0, b.currency
          from tekil.case_booking b where b.operation_id = payment and b.kind = 'chargeback'
        union all
        select b.movement, 0, b.currency
          from own d
          join tekil.case_booking b
            on b.provider_id = d.provider_id and b.kind = 'chargeback' and b.operation_id is null
          join tekil.reconciliation_case c on c.case_id = b.case_id and c.line_id = any (d.line_ids))
    select p.movement, sum(p.minor)::bigint, p.currency from part p group by p.movement, p.currency
$$;

-- The disputes of a dispute_contradicted case that are still won, each with the operator's entry that would confirm
-- the contradicting report.
create or replace function tekil.contradicted_disputes(c tekil.reconciliation_case)
    returns table (amount_minor bigint, doubted_minor bigint, entry jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    select least(max(a.minor), d.amount_minor), least(max(a.minor), d.amount_minor - d.taken_minor),
           jsonb_build_object('dispute', jsonb_build_object(
               'disputeId', d.dispute_id,
               'status', case when bool_and((f.facts ->> 'proof' = 'disputed') is true) then 'disputed'
                              else 'dispute_lost' end))
      from tekil.reconciliation_case_fact f,
           tekil.dispute_of(c.operation_id, f.facts ->> 'providerReference') d,
           abs((f.facts ->> 'amountMinor')::bigint) a (minor)
     where f.case_id = c.case_id and d.status = 'won'
       -- A later file that lists a further chargeback, and its reversal too, has settled the question.
       and (select count(*) <= greatest(1, count(*) filter (where s.imported_at < f.at),
                                        (select max(jsonb_array_length(r.movements) + 1) / 2
                                           from tekil.dispute_report r where r.operation_id = c.operation_id))
              from tekil.settlement_line l join tekil.settlement_file s using (file_id)
             where l.line_id = any (d.line_ids) and l.amount_minor < 0)
     group by d.dispute_id, d.amount_minor, d.taken_minor
     order by min(f.at);
end
$$;
