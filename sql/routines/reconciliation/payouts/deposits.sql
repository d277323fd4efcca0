-- The deposits and debits of bank statements. Statements overlap, and each entry counts once.

-- Stores which of these lines are booked deposits or debits of a bank account, with the words of their texts. Texts and marks are given by
-- the records' numbers in the lines' file. `known_ids` are the lines of the same batch that another file has stored.
-- An entry's name is made of its day, its money and the bank's own reference; of its account too where that reference is short, and where
-- there is none of all of its line. tekil.count_deposits decides which entries are the same, once their file takes effect.
-- An entry by which the bank takes a deposit back is looked at once its file takes effect. It runs as the owner: an engine changes no deposits.
create or replace function tekil.note_deposits(line_ids bigint[], known_ids bigint[], records bigint[], texts text[], marks jsonb[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_nestloop = off
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    with members as materialized (
        select array_agg((m.one ->> 'firstRecord')::bigint order by m.place) as starts
          from tekil.settlement_file f cross join lateral jsonb_array_elements(f.members) with ordinality m (one, place)
         where f.file_id = (select l.file_id from tekil.settlement_line l where l.line_id = line_ids[1])),
    known as materialized (
        select d.amount_minor, d.came_on, array_agg(d.line_id) as ids
          from tekil.deposit d where d.line_id = any (known_ids) group by 1, 2),
    told as materialized (
        select l.line_id, l.file_id, a.account, l.amount_minor, l.currency, coalesce(l.value_date, l.booking_date) as came_on,
               concat_ws(' ', g.words, l.provider_ref, l.merchant_ref, l.other_refs ->> 'endToEnd', l.other_refs ->> 'bank') as words,
               concat_ws(' ', f.provider_id, f.profile, f.profile_version) as source,
               md5(concat_ws(' ', case when length(r.reference) >= 6 then r.reference
                                       else a.account || '/' || coalesce(r.reference, l.line_key::text) end,
                             l.amount_minor, l.currency, coalesce(l.booking_date, l.value_date)))::uuid as name, g.marks,
               case when r.reference is null and g.marks -> 'balance' is null then tekil.text_marks(g.words) end as text_marks,
               coalesce(width_bucket(l.record_no, (select x.starts from members x)), 1) as member_no
          from unnest(line_ids) as i (line_id)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (select * from tekil.settlement_file x where x.file_id = l.file_id offset 0) f
          join unnest(records, texts, marks) as g (record_no, words, marks) on g.record_no = l.record_no
          cross join lateral (select tekil.account_name(l.other_refs ->> 'acquirerMerchant') as account offset 0) a
          -- The reference enters a stored hash, so its capitals must not follow the database's locale.
          cross join lateral (select left(upper(translate(substring(l.other_refs ->> 'bank' from '.*[0-9].*'),
                                                          'àáâãäåæçèéêëìíîïðñòóôõöøùúûüýþğış',
                                                          'ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÐÑÒÓÔÕÖØÙÚÛÜÝÞĞIŞ') collate "C"), 16) as reference offset 0) r
         where l.kind = 'entry' and l.is_booked and l.amount_minor <> 0
           and coalesce(l.value_date, l.booking_date) is not null),
    kept as (
        insert into tekil.deposit (line_id, file_id, account, amount_minor, currency, came_on, name, source, place, is_counted, member_no,
                                   stated_account, booked_time, balance_minor, opening_minor, distinct_from, text_marks)
        select t.line_id, t.file_id, t.account, t.amount_minor, t.currency, t.came_on, t.name, t.source, 0, false, t.member_no,
               t.marks ->> 'account', t.marks ->> 'time', (t.marks ->> 'balance')::bigint, (t.marks ->> 'opening')::bigint, k.ids,
               t.text_marks
          from told t left join known k on (k.amount_minor, k.came_on) = (t.amount_minor, t.came_on) order by t.line_id)
    insert into tekil.deposit_word (word, line_id, imported_with)
    select distinct md5(w.word)::uuid, t.line_id, t.file_id from told t cross join lateral unnest(tekil.reference_words(t.words)) w (word);
    perform tekil.mark_deposits(line_ids, records, texts);
    -- With statistics of an almost empty table, the planner scans a whole index for each new deposit.
    if cardinality(line_ids) >= 5000 and (select c.reltuples from pg_class c where c.oid = 'tekil.deposit_all'::regclass) < 1000
       and exists (select from tekil.deposit offset 1000) then
        perform tekil.learn_sizes();
    end if;
    perform tekil.count_deposits(line_ids);

    insert into tekil.settlement_consequence (file_id, line_id, state, next_at)
    select l.file_id, l.line_id, case f.consequences when 'held' then 'held' else 'pending' end, clock_timestamp()
      from unnest(line_ids) as i (line_id)
     cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
     cross join lateral (select * from tekil.settlement_file x where x.file_id = l.file_id offset 0) f
     where l.kind = 'entry' and l.is_booked and l.amount_minor < 0
           -- SWIFT's RC and ISO 20022's reversals say so; of other formats, what has the reference of what it takes back.
       and (l.provider_type ~ '^R[NFS][A-Z0-9]{3}$| reversal$'
            or f.format in ('csv', 'bai2') and exists (select from tekil.reversed_deposits(l)))
     order by l.line_id;
end
$$;
grant execute on function tekil.note_deposits(bigint[], bigint[], bigint[], text[], jsonb[]) to tekil_engine;

-- Counts the bank entries of a file that takes effect. Rows with the same name and place are one entry, and one of them is counted. An
-- entry that no other statement lists gets the next place of its name. An import that lists the same at this moment is waited for.
-- It runs as the owner: an engine changes no deposits.
create or replace function tekil.count_deposits(line_ids bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    member record;
begin
    for member in
        select d.file_id, d.member_no, array_agg(d.line_id) as ids
          from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.deposit x where x.line_id = i.line_id offset 0) d
         where d.place = 0 and (select f.consequences from tekil.settlement_file f where f.file_id = d.file_id) <> 'held'
         group by d.file_id, d.member_no order by d.file_id, d.member_no
    loop
        loop
            begin
                perform tekil.place_entries(g.ids, e.ids)
                   from (select d.currency, d.amount_minor, d.came_on, array_agg(d.line_id) as ids
                           from unnest(member.ids) i (line_id)
                          cross join lateral (select * from tekil.deposit x where x.line_id = i.line_id offset 0) d
                          group by 1, 2, 3 order by 1, 2, 3) g
                  cross join lateral (select array_agg(o.line_id) as ids from tekil.deposit o
                                       where o.currency = g.currency and o.amount_minor = g.amount_minor and o.place > 0
                                         and o.came_on between g.came_on - 7 and g.came_on + 7
                                      having bool_or((o.file_id, o.member_no) <> (member.file_id, member.member_no))) e;
                with waiting as materialized (
                    select d.line_id, d.name, row_number() over (partition by d.name order by d.line_id) as nth
                      from unnest(member.ids) i (line_id)
                     cross join lateral (select * from tekil.deposit x where x.line_id = i.line_id offset 0) d
                     where d.place = 0),
                names as materialized (
                    select n.name, (select coalesce(max(o.place), 0) from tekil.deposit o where o.name = n.name) as last
                      from (select distinct w.name from waiting w) n)
                update tekil.deposit d set place = n.last + w.nth, is_counted = d.amount_minor > 0
                  from waiting w join names n on n.name = w.name where d.line_id = w.line_id;
                exit;
            exception when unique_violation then
                -- The other import has ended, and its deposits are seen now, unless it is staged.
                if exists (select from tekil.deposit_all d
                             join tekil.deposit_all o on o.name = d.name and o.is_counted
                             join tekil.settlement_turn t on t.staged_file_id = o.file_id
                            where d.line_id = any (member.ids)) then
                    raise exception 'a statement with the same entries is being imported' using errcode = 'lock_not_available';
                end if;
            end;
        end loop;
    end loop;
end
$$;
grant execute on function tekil.count_deposits(bigint[]) to tekil_engine;

-- Finds which of these new bank entries, all of one amount and day, another statement has listed. Each of those takes the name and the
-- place of that entry, which stays the counted one and is also found by the new entry's text.
create or replace function tekil.place_entries(line_ids bigint[], earlier_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    earlier tekil.bank_entry[] := array(select e from tekil.bank_entry e where e.line_id = any (earlier_ids));
    own tekil.bank_entry;
    same record;
begin
    for own in select * from tekil.bank_entry e where e.line_id = any (line_ids) order by e.line_id loop
        select e.name, e.place, min(e.line_id) as line_id into same
          from unnest(earlier) e cross join lateral tekil.entry_likeness(own, e) k (likeness)
         group by e.name, e.place having min(k.likeness) >= 0 and max(k.likeness) > 0
         order by max(k.likeness) desc, min(e.line_id) limit 1;
        continue when not found;
        update tekil.deposit d set name = same.name, place = same.place where d.line_id = own.line_id;
        insert into tekil.deposit_word (word, line_id, imported_with)
        select w, same.line_id, (select d.file_id from tekil.deposit d where d.line_id = own.line_id) from unnest(own.words) w
        on conflict do nothing;
        earlier := array(select e from unnest(earlier) e where (e.name, e.place) <> (same.name, same.place));
    end loop;
end
$$;

-- Whether two bank entries of one amount are the same: -1 if they are not, 0 if nothing shows it, and above zero the strength of the
-- evidence. Formats differ in their references, times and texts, so a difference in those counts in full only within one profile.
create or replace function tekil.entry_likeness(one tekil.bank_entry, other tekil.bank_entry) returns int
    language plpgsql immutable
    set search_path = pg_catalog
as $$
declare
    same_profile constant boolean := one.profile = other.profile;
    same_provider constant boolean := one.provider_id = other.provider_id;
    same_reference constant boolean := one.reference = other.reference;
    shares_words constant boolean := one.words && other.words;
    same_balance constant boolean := one.balance_minor = other.balance_minor or (one.opening_minor = other.opening_minor) is true;
    same_account boolean;
    other_text boolean;
begin
    -- One statement lists no entry twice.
    if (one.file_id, one.member_no) = (other.file_id, other.member_no) or same_provider and one.line_key = other.line_key
       or other.line_id = any (one.distinct_from) or one.line_id = any (other.distinct_from)
       or one.booked_on <> other.booked_on and (same_profile or one.came_on <> other.came_on)
       or same_profile and (not same_reference or one.booked_time <> other.booked_time or tekil.texts_differ(one.text_marks, other.text_marks)) then
        return -1;
    end if;
    same_account := tekil.same_account(one.account, other.account);
    if not same_account and shares_words and one.may_be_payer <> other.may_be_payer then
        same_account := null;
    end if;
    other_text := not (one.words <@ other.words or other.words <@ one.words) and (same_profile or not shares_words);
    return case
        -- Some banks write the day or a batch where others have a reference.
        when same_reference and one.has_long_reference
             and not (same_profile and (same_account is false or other_text or one.reference ~ '^20[0-9]{6}$'))
            then 4 + shares_words::int + (same_balance is true)::int
        when not same_account or not same_balance then -1
        when same_balance and (same_account or same_provider or shares_words)
            then 3 + (one.balance_minor = other.balance_minor)::int + shares_words::int
        when not same_reference or other_text
             or same_profile and (one.value_date <> other.value_date or one.merchant_ref <> other.merchant_ref
                                  or one.provider_ref <> other.provider_ref or one.original_ref <> other.original_ref
                                  or one.end_to_end <> other.end_to_end) then -1
        when one.name = other.name or shares_words and (same_account or same_provider) then 2
        when same_provider and (same_account or same_profile) then 1
        else 0 end;
end
$$;

-- Renumbers a batch's bank entries whose key is stored with another text, because a key covers only the references in a text.
-- Each entry takes the occurrence of a stored line that its text fits, or else a new one.
create or replace function tekil.entry_occurrences(file bigint, provider bigint, line_keys uuid[], occurrences int[], texts text[]) returns int[]
    language plpgsql stable security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    profile constant text := (select f.profile from tekil.settlement_file f where f.file_id = file);
    key uuid;
    nth int;
    marks smallint[];
    taken int[];
    chosen int;
begin
    for key in
        select distinct g.line_key from unnest(line_keys, occurrences, texts) g (line_key, occurrence, entry_text)
         cross join lateral (select x.line_id from tekil.settlement_line x
                              where x.provider_id = provider and x.line_key = g.line_key and x.occurrence = g.occurrence offset 0) l
         cross join lateral (select x.text_marks from tekil.deposit x
                              where x.line_id = l.line_id and x.text_marks is not null and split_part(x.source, ' ', 2) = profile offset 0) d
         where tekil.texts_differ(d.text_marks, tekil.text_marks(g.entry_text))
    loop
        taken := '{}';
        foreach nth in array array_positions(line_keys, key) loop
            marks := tekil.text_marks(texts[nth]);
            select coalesce((array_agg(l.occurrence order by d.text_marks is distinct from marks, l.occurrence)
                                 filter (where l.occurrence <> all (taken) and not tekil.texts_differ(d.text_marks, marks)))[1],
                            greatest(max(l.occurrence), (select max(t) from unnest(taken) t)) + 1)
              into chosen from tekil.settlement_line l left join tekil.deposit d using (line_id)
             where l.provider_id = provider and l.line_key = key;
            occurrences[nth] := chosen;
            taken := taken || chosen;
        end loop;
    end loop;
    return occurrences;
end
$$;
grant execute on function tekil.entry_occurrences to tekil_engine;

-- A fingerprint of a bank entry's text: 12 bits for the first three letters of each word, and for each number of up to four digits.
-- It survives truncation and transliteration, and is too coarse to reveal a name.
create or replace function tekil.text_marks(entry_text text) returns smallint[]
    language plpgsql immutable
    set search_path = pg_catalog
as $$
declare
    plain constant text := upper(translate(entry_text, 'çğıöşüäéÇĞİÖŞÜÄÉ./-:,;', 'cgiosuaeCGIOSUAE      ') collate "C");
begin
    return array(select ('x' || left(md5(left(ltrim(w.word, '0'), case when w.word collate "C" < 'A' then 4 else 3 end)), 3))::bit(12)::int
                   from unnest(string_to_array(replace(replace(replace(plain, 'AE', 'A'), 'OE', 'O'), 'UE', 'U'), ' ')) w (word)
                  where w.word ~ '^([A-Z]{3}|[0-9]{1,4}$)');
end
$$;

-- Whether each of two results of tekil.text_marks has a word that the other lacks. A shortened or missing text does not differ.
create or replace function tekil.texts_differ(one smallint[], other smallint[]) returns boolean
    language sql immutable parallel safe
    return (one <@ other or other <@ one) is false;

-- Deposits and debits with all that may distinguish two of the same amount. MT940 has room for 16 characters of a reference.
create or replace view tekil.bank_entry as
    select d.line_id, d.file_id, d.member_no, d.distinct_from, d.name, d.place, d.amount_minor, d.currency, d.came_on, d.booked_time,
           d.balance_minor, d.opening_minor, coalesce(d.stated_account, d.account) as account,
           l.provider_id, l.line_key, l.value_date, coalesce(l.booking_date, l.value_date) as booked_on,
           split_part(d.source, ' ', 2) as profile,
           upper(left(ltrim(substring(l.other_refs ->> 'bank' from '.*[0-9].*'), '0'), 16) collate "C") as reference,
           length(l.other_refs ->> 'bank') >= 6 as has_long_reference,
           l.merchant_ref, l.provider_ref, l.original_ref, l.other_refs ->> 'endToEnd' as end_to_end,
           array(select w.word from tekil.deposit_word w where w.line_id = d.line_id) as words, d.text_marks,
           -- A table's IBAN column may hold the payer's account. The reader adds an unmapped one to the text.
           coalesce(d.stated_account, d.account) ~ '^[A-Z]{2}[0-9]{2}.{11}'
               and (select f.format = 'csv' from tekil.settlement_file f where f.file_id = d.file_id)
               and (d.stated_account is null or exists (select from tekil.deposit_word w
                                                         where w.word = md5(d.stated_account)::uuid and w.line_id = d.line_id)) as may_be_payer
      from tekil.deposit d
     cross join lateral (select * from tekil.settlement_line x where x.line_id = d.line_id offset 0) l;

-- What came to a bank account, has stayed there and is not yet known to be a payout or a withdrawal.
create or replace view tekil.open_deposit as
    select d.line_id, d.amount_minor, d.currency, d.came_on
      from tekil.deposit d
     where d.is_counted and d.taken_back_by is null and d.withdrawal_id is null
       and not exists (select from tekil.deposit_arrival a where a.line_id = d.line_id);
grant select on tekil.open_deposit to tekil_engine;

-- Debits of bank accounts, each once, that reverse no deposit and are not yet known to be a negative or a returned payout.
create or replace view tekil.open_debit as
    select d.line_id, d.amount_minor, d.currency, d.came_on
      from tekil.deposit d
     where d.amount_minor < 0 and d.place > 0 and d.withdrawal_id is null
       and (select min(o.line_id) = d.line_id
                   and not bool_or(exists (select from tekil.deposit_arrival a where a.line_id = o.line_id)
                                   or exists (select from tekil.deposit r
                                               where r.currency = o.currency and r.amount_minor = -o.amount_minor and r.taken_back_by = o.line_id)
                                   or exists (select from tekil.settlement_consequence c
                                               where c.file_id = o.file_id and c.state = 'pending' and c.line_id = o.line_id))
              from tekil.deposit o where o.name = d.name and o.place = d.place);
grant select on tekil.open_debit to tekil_engine;

-- The deposits that an entry of a bank's statement may take back: of the same money, not long before it, and with a reference that both
-- have; of the same account where that is short, since formats name accounts differently. What came before it goes first: money that was
-- taken back may come again under the same reference. Of a held file's entry also its own file's.
create or replace function tekil.reversed_deposits(told tekil.settlement_line) returns setof tekil.deposit
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_nestloop = on
    set enable_hashjoin = off
    set enable_mergejoin = off
as $$
    select (c.deposit).*
      from (
    select d as deposit, w.came_before, bool_or(w.came_before) over () as some_came_before
      from tekil.deposit d
      join tekil.settlement_line l on l.line_id = d.line_id
     cross join lateral (select coalesce(l.booking_date, l.value_date) <= coalesce((told).booking_date, (told).value_date) as came_before) w
     where d.currency = (told).currency and d.amount_minor = -(told).amount_minor
       and d.came_on between coalesce((told).booking_date, (told).value_date) - 90 and coalesce((told).booking_date, (told).value_date) + 3
       and (d.is_counted or d.place = 0 and d.file_id = (told).file_id
                            and not exists (select from tekil.deposit o where o.name = d.name and o.is_counted))
       and exists (select from unnest(array[l.other_refs ->> 'bank', l.other_refs ->> 'endToEnd', l.provider_ref, l.merchant_ref]) r (reference)
                    where r.reference ~ '[0-9]'
                      and (length(r.reference) >= 6 or d.account = tekil.account_name((told).other_refs ->> 'acquirerMerchant'))
                      and r.reference in ((told).other_refs ->> 'bank', (told).other_refs ->> 'endToEnd', (told).provider_ref,
                                          (told).merchant_ref, (told).original_ref))) c
     where c.came_before or not c.some_came_before
$$;
grant execute on function tekil.reversed_deposits(tekil.settlement_line) to tekil_engine;

-- Takes back the deposits that these entries of statements reverse, and what arrived with them. It runs as the owner: an engine changes no deposits.
-- Locks: the payouts that such a deposit may be, so that none of them is found in it meanwhile.
create or replace function tekil.take_back_deposits(line_ids bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    told tekil.settlement_line;
    gone tekil.deposit;
begin
    perform from (select distinct d.currency, d.came_on
                    from tekil.settlement_line l cross join lateral tekil.reversed_deposits(l) d where l.line_id = any (line_ids)) g
      join tekil.payout p on p.currency = g.currency and p.pays_on between g.came_on - 90 and g.came_on + 3
     order by p.payout_id for no key update of p;
    for told in select * from tekil.settlement_line l where l.line_id = any (line_ids) order by l.line_id loop
        select * into gone from tekil.reversed_deposits(told) d where d.taken_back_by is null and d.is_counted;
        continue when not found;
        -- Another source tells again what was taken back already.
        continue when exists (
            select from tekil.reversed_deposits(told) d
              join tekil.settlement_line b on b.line_id = d.taken_back_by
              join tekil.settlement_file f on f.file_id = b.file_id
              join tekil.settlement_file o on o.file_id = told.file_id
             where (f.provider_id, f.profile, f.profile_version) is distinct from (o.provider_id, o.profile, o.profile_version) and (b.currency, b.amount_minor) = (told.currency, told.amount_minor)
               and coalesce(b.booking_date, b.value_date) = coalesce(told.booking_date, told.value_date));
        perform tekil.reverse_arrival(a.arrival_id, 'tekil', 'the bank took the deposit back')
           from tekil.deposit_arrival a where a.line_id = gone.line_id;
        update tekil.deposit d set taken_back_by = told.line_id where d.line_id = gone.line_id;
    end loop;
end
$$;
grant execute on function tekil.take_back_deposits(bigint[]) to tekil_engine;
