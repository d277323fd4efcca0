-- needs: settlement/files/learn_sizes settlement/payouts/reference_words settlement/payouts/account_name settlement/payouts/count_deposits settlement/payouts/reversed_deposits
-- Notes which of these lines are money that came to a bank account, with the words of their texts. The texts are told by the
-- records' numbers in the lines' file. Only what is booked counts: what is provisional comes again.
-- One entry is one deposit, in whatever format and for whichever provider it is told. What is alike has one name: by its day, its money and
-- the bank's own reference (MT940 has room for 16 characters of it); by its account too where that reference is short, and where there is
-- none by all of its line. One source tells no line twice, so its second one of a name is other money than its first, and is what any
-- other source tells second. What a held file tells counts once people have released it.
-- An entry by which the bank takes a deposit back is looked at once its file takes effect. It runs as the owner: an engine changes no deposits.
create or replace function tekil.note_deposits(line_ids bigint[], records bigint[], texts text[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_nestloop = off
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    with told as materialized (
        select l.line_id, l.file_id, a.account, l.amount_minor, l.currency, coalesce(l.value_date, l.booking_date) as came_on,
               concat_ws(' ', g.words, l.provider_ref, l.merchant_ref, l.other_refs ->> 'endToEnd', l.other_refs ->> 'bank') as words,
               concat_ws(' ', f.provider_id, f.profile, f.profile_version) as source,
               md5(concat_ws(' ', case when length(r.reference) >= 6 then r.reference
                                       else a.account || '/' || coalesce(r.reference, l.line_key::text) end,
                             l.amount_minor, l.currency, coalesce(l.booking_date, l.value_date)))::uuid as name
          from unnest(line_ids) as i (line_id)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (select * from tekil.settlement_file x where x.file_id = l.file_id offset 0) f
          join unnest(records, texts) as g (record_no, words) on g.record_no = l.record_no
          cross join lateral (select tekil.account_name(l.other_refs ->> 'acquirerMerchant') as account) a
          -- The reference enters a stored hash, so its capitals must not follow the database's locale.
          cross join lateral (select left(upper(translate(substring(l.other_refs ->> 'bank' from '.*[0-9].*'),
                                                          'àáâãäåæçèéêëìíîïðñòóôõöøùúûüýþğış',
                                                          'ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÐÑÒÓÔÕÖØÙÚÛÜÝÞĞIŞ') collate "C"), 16) as reference) r
         where l.kind = 'entry' and l.is_booked and l.amount_minor > 0
           and coalesce(l.value_date, l.booking_date) is not null),
    kept as (
        insert into tekil.deposit (line_id, file_id, account, amount_minor, currency, came_on, name, source, place, is_counted)
        select t.line_id, t.file_id, t.account, t.amount_minor, t.currency, t.came_on, t.name, t.source, 0, false
          from told t order by t.line_id)
    insert into tekil.deposit_word (word, line_id)
    select distinct md5(w.word)::uuid, t.line_id from told t cross join lateral unnest(tekil.reference_words(t.words)) w (word);
    -- With statistics of an almost empty table, the planner scans a whole index for each new deposit.
    if cardinality(line_ids) >= 5000 and (select c.reltuples from pg_class c where c.oid = 'tekil.deposit'::regclass) < 1000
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
revoke all on function tekil.note_deposits(bigint[], bigint[], text[]) from public;
grant execute on function tekil.note_deposits(bigint[], bigint[], text[]) to tekil_engine;
