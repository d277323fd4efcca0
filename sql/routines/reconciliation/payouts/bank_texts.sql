-- Where a bank prints no reference, a confirmed text such as "STRIPE" marks a provider's deposits.
--
-- A deposit's text can name people and is not stored. So it is searched during the import, and a text that is confirmed
-- later marks only later statements.

-- Notes the bank texts in these deposits' texts. A bank may break a line, or start a subfield (?20), within a word.
create or replace function tekil.mark_deposits(line_ids bigint[], records bigint[], texts text[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_hashjoin = on
    set jit = off
as $$
declare
    line_break constant text := '\r?\n?\?\r?\n?[0-9]\r?\n?[0-9]\r?\n?|\r?\n';
    confirmed constant text[] := array(select distinct v.bank_text from tekil.provider v where v.bank_text is not null);
begin
    if cardinality(confirmed) = 0 then
        return;
    end if;
    insert into tekil.marked_deposit (line_id, bank_text)
    select l.line_id, c.bank_text
      from unnest(line_ids) i (line_id)
     cross join lateral (select * from tekil.deposit_all x where x.line_id = i.line_id offset 0) d
     cross join lateral (select * from tekil.settlement_line_all x where x.line_id = i.line_id offset 0) l
      join unnest(records, texts) g (record_no, entry_text) on g.record_no = l.record_no
     cross join lateral (select concat_ws(' ', g.entry_text, l.provider_ref, l.merchant_ref) as whole) t
     cross join lateral (select tekil.plain_words(regexp_replace(t.whole, line_break, ' ', 'g') || ' '
                                                  || regexp_replace(t.whole, line_break, '', 'g')) as words offset 0) w
      join unnest(confirmed) c (bank_text) on strpos(w.words, tekil.plain_words(c.bank_text)) > 0
     where d.amount_minor > 0
        on conflict do nothing;
end
$$;

-- Deposits with a provider's bank text that are less than one of its payouts, but more than half, on the days of that
-- payout. The bank may have kept a charge, so they are suggested.
create or replace function tekil.fit_short_deposits(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    if not exists (select from tekil.provider v where v.bank_text is not null) then
        return;
    end if;
    return query
    with expected as materialized (
        select p.*, console.due_day(console.banking_day(p.pays_on), 3) as due_on
          from tekil.open_payout p join tekil.provider v using (provider_id)
         where p.payout_id = any (payout_ids) and not p.is_rest and v.bank_text is not null),
    marked as materialized (
        select d.*, unnest(tekil.deposit_providers(d.line_id)) as provider_id from tekil.open_deposit d
         where d.came_on between (select min(e.pays_on) from expected e) and (select max(e.due_on) from expected e))
    select array[p.payout_id], array[d.line_id], 'R14', false
      from marked d
     cross join lateral (select e.payout_id from expected e
                          where (e.provider_id, e.currency) = (d.provider_id, d.currency)
                            and d.came_on between e.pays_on and e.due_on
                            and d.amount_minor between e.amount_minor / 2 + 1 and e.amount_minor - 1
                          order by e.amount_minor, e.pays_on desc limit 3) p;
end
$$;

-- A text's words in capitals without accents, each between spaces.
create or replace function tekil.plain_words(given text) returns text
    language sql immutable parallel safe
    return regexp_replace(
        ' ' || upper(translate(given, 'çğıöşüäéÇĞİÖŞÜÄÉ', 'cgiosuaeCGIOSUAE') collate "C") || ' ',
        '[^A-Z0-9]+', ' ', 'g');

-- The providers whose bank text a deposit has, on any of the statements that list it. It runs for each open
-- deposit of a day, so it must not inherit its callers' custom plans.
create or replace function tekil.deposit_providers(line bigint) returns bigint[]
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
as $$
begin
    return array(
        select v.provider_id from tekil.provider v
         where v.bank_text in (
                   select m.bank_text from tekil.deposit_all d
                    cross join lateral (select x.line_id from tekil.deposit_all x
                                         where x.name = d.name and x.place = d.place offset 0) o
                    cross join lateral (select * from tekil.marked_deposit x where x.line_id = o.line_id offset 0) m
                    where d.line_id = line));
end
$$;
