-- needs: journal/journal_lines days/time_in_day unsettled/count_reserve
-- Records what a posted entry changed at each provider: its clearing items, its reserve, and whose that money is. It is the merchants'
-- as far as the entry credits their accounts, in proportion if it has several providers. Of the rest, the reserve comes first.
create or replace function tekil.note_journal_entry(held tekil.action_request, day date, item_minor bigint) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    entry constant jsonb := held.evidence -> 'entry';
    item constant text[] := string_to_array(entry ->> 'item', ':');
    credited constant numeric := (select coalesce(sum(l.amount_minor), 0) from tekil.journal_lines(entry) l where l.purpose in ('general', 'collection'));
    one record;
    foreign_reserve bigint;
begin
    for one in
        select p.*, p.total - coalesce(round(credited * p.total / nullif(sum(p.total) over (), 0)), 0) as foreign_minor,
               case when item[1] = p.provider_id::text and item[4] !~ '^(file|provider)/' then item[4] end as subject
          from (select l.provider_id, min(l.line) as line, -sum(l.amount_minor) as total,
                       coalesce(-sum(l.amount_minor) filter (where l.purpose = 'reserve'), 0)::bigint as reserve
                  from tekil.journal_lines(entry) l where l.provider_id is not null group by l.provider_id) p
    loop
        foreign_reserve := greatest(least(one.foreign_minor, one.reserve), 0);
        insert into tekil.journal_line
        select held.request_id, one.line, one.provider_id, held.currency, one.total - one.reserve,
               case when one.subject is not null or item[3] = 'reported' then 0 else one.foreign_minor - foreign_reserve end,
               case when one.subject is null then null when item[3] <> 'journal' then item[3] else (
                   select j.item_kind from tekil.journal_line j where j.item_subject = one.subject and j.currency = held.currency
                    group by j.item_kind order by sum(j.amount_minor) = item_minor desc limit 1) end, one.subject, tekil.time_in_day(day)
         where one.total <> one.reserve;
        continue when one.reserve = 0;
        perform tekil.count_reserve(one.provider_id, held.currency, null, one.reserve, day);
        update tekil.provider_share s set foreign_minor = s.foreign_minor + foreign_reserve, foreign_held_minor = s.foreign_held_minor + foreign_reserve
         where (s.provider_id, s.currency, s.merchant_id) = (one.provider_id, held.currency, 0);
        -- The credits count as sales, by which the reserve is divided.
        insert into tekil.provider_share as s (provider_id, currency, merchant_id, paid_currency, sales_minor, paid_minor)
        select one.provider_id, held.currency, m.id, held.currency, sum(l.amount_minor), sum(l.amount_minor)
          from tekil.journal_lines(entry) l,
               lateral (select coalesce(l.merchant_id, (select min(g.merchant_id) from tekil.merchant_account g where g.account_id = l.account_id))) m (id)
         where l.amount_minor > 0 and m.id is not null group by m.id
        on conflict (provider_id, currency, merchant_id, paid_currency) do update
           set sales_minor = s.sales_minor + excluded.sales_minor, paid_minor = s.paid_minor + excluded.paid_minor;
    end loop;
end
$$;
revoke all on function tekil.note_journal_entry from public;
