-- needs: settlement/payouts/account_name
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
revoke all on function tekil.note_span(bigint) from public;
grant execute on function tekil.note_span(bigint) to tekil_engine;
