-- needs: settlement/payouts/account_name
-- Notes of which days a bank's statement tells, for each of its accounts: from its first booked entry to its last. The balance before it is
-- what it closes with less its entries, so that quiet days between two statements are told from missing ones.
create or replace function tekil.note_span(file_id bigint) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
    insert into tekil.statement_span (file_id, account, currency, first_on, last_on, is_joined, opening_minor, closing_minor)
    select f.file_id, s.account, s.currency, s.first_on, s.last_on,
           f.read_count - f.skipped_count - f.rejected_count
               > (select count(*) from tekil.settlement_line l where l.file_id = f.file_id),
           b.closing_minor - s.moved, b.closing_minor
      from tekil.settlement_file f
     cross join lateral (
         select tekil.account_name(l.other_refs ->> 'acquirerMerchant') as account, l.currency, min(d.day) as first_on, max(d.day) as last_on,
                sum(l.amount_minor) as moved
           from tekil.settlement_line l cross join lateral (select coalesce(l.booking_date, l.value_date) as day) d
          where l.file_id = f.file_id and l.kind = 'entry' and l.is_booked and l.currency is not null and d.day is not null
          group by 1, 2) s
      left join lateral (
         select (e.one ->> 'declared')::numeric * 10::numeric ^ c.exponent as closing_minor
           from jsonb_array_elements(f.findings) with ordinality e (one, place)
           join tekil.currency c on c.code = s.currency
          where e.one ->> 'what' like '%closing balance of %' -- in an archive, after the member's name
            and tekil.account_name(substring(e.one ->> 'what' from 'closing balance of (.*)$')) in (s.account, s.account || s.currency)
            and e.one ->> 'declared' ~ '^-?[0-9]{1,30}([.][0-9]{1,9})?$'
          order by (e.one ->> 'physicalLine')::bigint desc, e.place desc limit 1) b on true
     where f.file_id = note_span.file_id and f.kind = 'statement'
$$;
revoke all on function tekil.note_span(bigint) from public;
grant execute on function tekil.note_span(bigint) to tekil_engine;
