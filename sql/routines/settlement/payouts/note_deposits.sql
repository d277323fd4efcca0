-- needs: settlement/payouts/text_marks settlement/files/learn_sizes settlement/payouts/reference_words settlement/payouts/account_name settlement/payouts/count_deposits settlement/payouts/reversed_deposits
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
revoke all on function tekil.note_deposits(bigint[], bigint[], bigint[], text[], jsonb[]) from public;
grant execute on function tekil.note_deposits(bigint[], bigint[], bigint[], text[], jsonb[]) to tekil_engine;
