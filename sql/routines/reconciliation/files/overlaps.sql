-- Files overlap, and one movement must count once. These routines find what another file lists too, and what the files
-- cover together.

-- The other files that tell the same movement as this line: another report of it, or an export that was made again when more was
-- known (a fee, the day on which it is paid out), so that the line itself is a new one. It is the same where the provider's
-- reference of a charge, or the instant, is the same, and nothing that both tell differs. Equal lines are as many movements: its
-- second line is told only by a file that has two.
-- Its text has no settings of its own, so that a statement over many lines takes it in. The line is read once, as `given`:
-- otherwise the planner copies all of its columns into each use, and planning takes twice as long.
create or replace function tekil.told_elsewhere(told tekil.settlement_line) returns setof bigint
    language sql stable
begin atomic
    select t.file_id
      from (select told_elsewhere.told offset 0) given (told)
     cross join lateral
           (select o.file_id, greatest(count(*), max(o.occurrence)) as times,
                   max(greatest(count(*), max(o.occurrence))) filter (where o.file_id = (told).file_id) over () as own
              from (select x.* from tekil.settlement_line x where x.payment_id = (told).payment_id
                    union all
                    -- By reference, or by the instant where one of both tells none.
                    select x.* from tekil.settlement_line x
                     where (told).payment_id is null and x.payment_id is null and x.provider_id = (told).provider_id
                       and x.currency = (told).currency and x.amount_minor = (told).amount_minor
                       and x.provider_ref = (told).provider_ref
                       and x.event_at between (told).event_at - interval '7 days' and (told).event_at + interval '7 days'
                       and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
                    union all
                    select x.* from tekil.settlement_line x
                     where (told).payment_id is null and tekil.is_alike_elsewhere(told)
                       and x.payment_id is null and x.provider_id = (told).provider_id
                       and x.currency = (told).currency and x.amount_minor = (told).amount_minor
                       and x.provider_ref is null and x.event_at = (told).event_at
                       and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
                    union all
                    select x.* from tekil.settlement_line x
                     where (told).payment_id is null and (told).provider_ref is null and tekil.is_alike_elsewhere(told)
                       and x.payment_id is null and x.provider_id = (told).provider_id
                       and x.currency = (told).currency and x.amount_minor = (told).amount_minor
                       and x.provider_ref is not null and x.event_at = (told).event_at
                       and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')) o
             where o.kind = (told).kind and o.is_booked and o.currency = (told).currency and o.amount_minor = (told).amount_minor
               and (o.event_at = (told).event_at
                    or o.provider_ref = (told).provider_ref and (o.kind = 'sale' or o.refund_id = (told).refund_id
                                                              or o.kind like 'chargeback%' and o.booking_date = (told).booking_date))
               and (o.provider_ref <> (told).provider_ref or o.merchant_ref <> (told).merchant_ref or o.instalment <> (told).instalment
                    or o.other_refs -> 'modification' <> (told).other_refs -> 'modification'
                    or o.other_refs -> 'authCode' <> (told).other_refs -> 'authCode'
                    or o.other_refs -> 'rrn' <> (told).other_refs -> 'rrn' or o.other_refs -> 'arn' <> (told).other_refs -> 'arn'
                    or o.other_refs -> 'terminal' <> (told).other_refs -> 'terminal'
                    or o.other_refs -> 'cardBin' <> (told).other_refs -> 'cardBin'
                    or o.other_refs -> 'cardLast4' <> (told).other_refs -> 'cardLast4') is not true
               -- What came later tells it first only where it settles something.
               and (o.line_id <= (told).line_id
                    or o.file_id <> (told).file_id
                       and (select m.line_id from tekil.settlement_match m where m.line_id = o.line_id) is not null)
               and (o.file_id = (told).file_id
                    or (select f.consequences from tekil.settlement_file f where f.file_id = o.file_id) <> 'held')
             group by o.file_id) t
     where t.file_id <> (told).file_id and t.times >= t.own;
end;
grant execute on function tekil.told_elsewhere(tekil.settlement_line) to tekil_engine;

-- Whether another file has a line without payment of the same money and instant, where one of the two tells no reference of the
-- provider. Asked before such lines are read one by one: equal charges of a day may be thousands, mostly all of one file.
create or replace function tekil.is_alike_elsewhere(told tekil.settlement_line) returns boolean
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
as $$
    select exists (select from tekil.settlement_line x
                    where x.payment_id is null and x.provider_id = (told).provider_id and x.currency = (told).currency
                      and x.amount_minor = (told).amount_minor and x.provider_ref is null and x.event_at = (told).event_at
                      and x.file_id < (told).file_id and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback'))
        or exists (select from tekil.settlement_line x
                    where x.payment_id is null and x.provider_id = (told).provider_id and x.currency = (told).currency
                      and x.amount_minor = (told).amount_minor and x.provider_ref is null and x.event_at = (told).event_at
                      and x.file_id > (told).file_id and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback'))
        or (told).provider_ref is null and exists (
               select from tekil.settlement_line x
                where x.payment_id is null and x.provider_id = (told).provider_id and x.currency = (told).currency
                  and x.amount_minor = (told).amount_minor and x.provider_ref is not null and x.event_at = (told).event_at
                  and x.file_id <> (told).file_id and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback'))
$$;
grant execute on function tekil.is_alike_elsewhere(tekil.settlement_line) to tekil_engine;

-- Makes lines evidence that an earlier file listed beside an unread column, because this file lists them without one. A held file
-- confirms nothing. It runs as the owner: an engine changes no lines.
create or replace function tekil.confirm_lines(file_id bigint, line_ids bigint[]) returns void
    language sql security definer
    set search_path = pg_catalog
as $$
    with confirmed as (
        update tekil.settlement_line l set unread_column = null
         where l.line_id = any (line_ids)
           and (select f.consequences <> 'held' from tekil.settlement_file f where f.file_id = confirm_lines.file_id)
        returning l.line_id, l.file_id)
    update tekil.settlement_consequence c set next_at = clock_timestamp()
     where c.consequence_id in (select x.consequence_id from tekil.settlement_consequence x join confirmed l using (file_id, line_id)
                                 where x.state = 'pending' for update of x skip locked)
$$;
grant execute on function tekil.confirm_lines(bigint, bigint[]) to tekil_engine;

-- The times of which a provider's files have every booking: proved, complete, with no line lost, and not held. with_file is
-- counted although it is held or still being imported.
create or replace function tekil.settlement_cover(provider_id bigint, with_file bigint) returns tstzmultirange
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(range_agg(tstzrange(f.covers_from, f.covers_to)), '{}')
      from tekil.settlement_file f
     where f.provider_id = settlement_cover.provider_id and f.covers_to is not null
       and (f.state = 'imported' and f.consequences <> 'held' or f.file_id = with_file)
$$;
grant execute on function tekil.settlement_cover(bigint, bigint) to tekil_engine;

-- Notes of which days a bank's statement tells, for each of its accounts: from its first booked entry to its last. The balance before it is
-- what it closes with less its entries, so that quiet days between two statements are told from missing ones.
-- Each member of an archive is a statement of its own, and its findings start with its name.
create or replace function tekil.note_span(file_id bigint) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
    with file as materialized (select * from tekil.settlement_file f where f.file_id = note_span.file_id and f.kind = 'statement'),
    members as materialized (
        select m.place::int as member_no, coalesce((m.one ->> 'name') || ': ', '') as prefix,
               coalesce((m.one ->> 'firstRecord')::bigint, 0) as first_record,
               coalesce((m.one ->> 'lines')::bigint, f.read_count - f.skipped_count - f.rejected_count) as lines
          from file f cross join lateral jsonb_array_elements(coalesce(f.members, '[{}]')) with ordinality m (one, place)),
    lines as materialized (
        select width_bucket(l.record_no, (select array_agg(m.first_record order by m.member_no) from members m)) as member_no,
               tekil.account_name(l.other_refs ->> 'acquirerMerchant') as account, l.currency, min(d.day) as first_on,
               max(d.day) as last_on, sum(l.amount_minor) as moved, count(*) as stored,
               l.kind = 'entry' and l.is_booked and l.currency is not null and d.day is not null as is_entry
          from tekil.settlement_line l cross join lateral (select coalesce(l.booking_date, l.value_date) as day) d
         where l.file_id = note_span.file_id
         group by 1, 2, 3, 8),
    balances as materialized (
        select w.parts[1] as prefix, tekil.account_name(w.parts[2]) as account, (e.one ->> 'declared')::numeric as closing,
               (e.one ->> 'physicalLine')::bigint as physical_line, e.place
          from file f cross join lateral jsonb_array_elements(f.findings) with ordinality e (one, place)
         cross join lateral regexp_match(e.one ->> 'what', '^(.*: |)closing balance of (.*)$') w (parts)
         where w.parts is not null and e.one ->> 'declared' ~ '^-?[0-9]{1,30}([.][0-9]{1,9})?$')
    insert into tekil.statement_span (file_id, member_no, account, currency, first_on, last_on, is_joined, opening_minor, closing_minor)
    select note_span.file_id, s.member_no, s.account, s.currency, s.first_on, s.last_on,
           m.lines > (select sum(o.stored) from lines o where o.member_no = s.member_no), b.closing_minor - s.moved, b.closing_minor
      from lines s
      join members m on m.member_no = s.member_no
      left join lateral (
         select x.closing * 10::numeric ^ c.exponent as closing_minor
           from balances x join tekil.currency c on c.code = s.currency
          where x.prefix = m.prefix and x.account in (s.account, s.account || s.currency)
          order by x.physical_line desc, x.place desc limit 1) b on true
     where s.is_entry
$$;
grant execute on function tekil.note_span(bigint) to tekil_engine;

-- The first day from `earliest` on that a pass reads: one of its overlap with the last pass, or one with an undecided payment.
create or replace function tekil.next_fetch_day(state tekil.settlement_fetch, earliest date) returns date
    language sql immutable
    set search_path = pg_catalog
as $$
    select least(greatest(earliest, state.fetched_through - 2), (select min(d) from unnest(state.undecided_days) d where d >= earliest))
$$;
grant execute on function tekil.next_fetch_day to tekil_engine;

-- Those of a provider's lines that report test operations of `provider certify`. They are posted like another system's.
create or replace function tekil.certification_lines(provider bigint, line_ids bigint[]) returns bigint[]
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select array(
        select l.line_id from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
         where exists (select from tekil.certification_reference r where r.provider_id = provider)
           and l.payment_id is null and l.withdrawal_id is null
           and tekil.is_certification(provider, l.operation_ref, l.merchant_ref, l.provider_ref, l.original_ref,
                                          l.other_refs ->> 'rrn'))
$$;

-- Whether one of these ids names a test operation of `provider certify`. Ask only about a movement that matches no real operation.
create or replace function tekil.is_certification(provider bigint, variadic ids text[]) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.certification_reference r where r.provider_id = provider and r.reference = any (ids))
$$;
grant execute on function tekil.is_certification to tekil_engine;
