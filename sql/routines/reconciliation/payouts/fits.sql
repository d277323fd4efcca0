-- The rules by which payouts and deposits are the same money.

-- Deposits whose text names payouts by a reference that is long enough to be no chance. Of the same money, one is the other.
-- Else one deposit may be several payouts, or several deposits one payout. Another amount is matched too, so that it is
-- posted on its day. The difference is a case, and what comes later joins it, up to what is missing. Another amount by a name that
-- several payouts of about those days share is only proposed, once the third business day is over.
create or replace function tekil.fit_by_name(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_hashjoin = on
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    with expected as materialized (select * from tekil.open_payout p where p.payout_id = any (payout_ids)),
    names as materialized (
        select p.payout_id, n.name, w.words
          from expected p cross join lateral unnest(p.names) n (name)
          cross join lateral (select tekil.reference_words(n.name) as words offset 0) w
         where length(array_to_string(w.words, '')) >= 6),
    shared as materialized (
        select w.words
          from tekil.payout p cross join lateral unnest(p.names) n (name)
          cross join lateral (select tekil.reference_words(n.name) as words offset 0) w
         where p.pays_on between (select min(e.pays_on) from expected e) - 7 and (select max(e.pays_on) from expected e) + 7
         group by w.words having count(distinct p.payout_id) > 1),
    named as materialized (
        select p.payout_id, d.line_id, p.amount_minor = d.amount_minor as is_equal, abs(d.came_on - p.pays_on) as apart, p.is_rest,
               p.amount_minor as paid, d.amount_minor as came, console.due_day(console.banking_day(p.pays_on), 3) < current_date as is_late,
               bool_or(n.words not in (select s.words from shared s)) as is_own
          from expected p
          join names n on n.payout_id = p.payout_id
          cross join lateral (select o.line_id from tekil.deposit_word o where o.word = md5(n.words[1])::uuid offset 0) x
          cross join lateral (select * from tekil.open_deposit o
                               where o.line_id = x.line_id and o.currency = p.currency
                                 and o.came_on between p.pays_on - 3 and p.pays_on + 90 offset 0) d
         where tekil.names_in_deposit(d.line_id, array[n.name]) and (not p.is_rest or d.amount_minor <= p.amount_minor)
         group by p.payout_id, d.line_id, p.amount_minor, d.amount_minor, d.came_on, p.pays_on, p.is_rest),
    ranked as (
        select n.*, row_number() over (partition by n.payout_id order by n.apart, n.line_id) as of_payout,
               row_number() over (partition by n.line_id order by n.apart, n.payout_id) as of_deposit
          from named n where n.is_equal),
    equal as (select r.payout_id, r.line_id from ranked r where r.of_payout = 1 and r.of_deposit = 1),
    rest as materialized (
        select n.*, count(*) over (partition by n.payout_id) as deposits, count(*) over (partition by n.line_id) as payouts
          from named n
         where n.payout_id not in (select r.payout_id from ranked r) and n.line_id not in (select r.line_id from ranked r)),
    joined as materialized (
        select array_agg(r.payout_id order by r.payout_id) as payouts, array[r.line_id] as deposits
          from rest r group by r.line_id
        having max(r.deposits) = 1 and (sum(r.paid) = max(r.came) or bool_and(r.is_own))
        union all
        select array[r.payout_id], array_agg(r.line_id order by r.line_id)
          from rest r group by r.payout_id
        having max(r.payouts) = 1 and count(*) > 1 and (sum(r.came) = max(r.paid) or bool_and(r.is_own)))
    select array[e.payout_id], array[e.line_id], 'R11', true from equal e
    union all select j.payouts, j.deposits, 'R11', true from joined j
    union all
    select array[r.payout_id], array[r.line_id], 'R11', false
      from rest r
     where r.is_late and not r.is_own and not r.is_rest
       and not exists (select from joined j where r.line_id = any (j.deposits) or r.payout_id = any (j.payouts));
end
$$;

-- Deposits that are exactly the sum of some payouts of one pool, ranked by their claim: 1, the text names them and the day is the same;
-- 2, it names them within three business days; 3 and 4, the same with only their provider's bank text; 5, it names nothing, and they are
-- sums of that day; 6, only the amount and the approximate day agree.
-- A match needs a claim up to 4, a single set for the deposit, and no other deposit with as good a claim. The rest is proposed.
create or replace function tekil.fit_by_sum(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_nestloop = off
    set enable_hashjoin = on
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    with days as materialized (
        select d.pays_on, console.banking_day(d.pays_on) as opens_on, console.due_day(console.banking_day(d.pays_on), 3) as until
          from (select distinct p.pays_on from tekil.open_payout p where p.payout_id = any (payout_ids) and not p.is_rest) d),
    expected as materialized (select * from tekil.open_payout p where p.payout_id = any (payout_ids) and not p.is_rest),
    -- In a pool of more than eight, sums are tried within each eight, and that of all.
    placed as (
        select p.*, g.pool, i.place::int - 1 as place
          from tekil.payout_pools(array(select e.payout_id from expected e)) with ordinality g (payouts, pool)
         cross join lateral unnest(g.payouts) with ordinality i (payout_id, place) join expected p using (payout_id)),
    sized as (select p.*, count(*) over (partition by p.pool, p.place / 8)::int as size from placed p),
    subsets as (
        select array_agg(p.payout_id order by p.payout_id) as payouts, sum(p.amount_minor)::bigint as total, p.currency, max(p.pays_on) as pays_on,
               p.merchant_no, bool_and(p.line_id is null) as are_sums, max(p.size) <= 4 or count(*) in (1, max(p.size)) as is_plain,
               min(p.provider_id) as provider_id
          from sized p cross join lateral generate_series(1, (1 << p.size) - 1) m (mask)
         where (m.mask >> p.place % 8) & 1 = 1
         group by p.pool, p.merchant_no, p.currency, p.place / 8, m.mask
        union all
        select array_agg(p.payout_id order by p.payout_id), sum(p.amount_minor)::bigint, p.currency, max(p.pays_on), p.merchant_no,
               bool_and(p.line_id is null), true, min(p.provider_id)
          from placed p group by p.pool, p.merchant_no, p.currency having count(*) > 8),
    sets as materialized (select distinct on (s.payouts) s.* from subsets s order by s.payouts, s.is_plain desc),
    came as materialized (
        select y.pays_on, o.line_id, o.currency, o.amount_minor, o.came_on in (y.pays_on, y.opens_on) as is_on_day
          from days y
          cross join lateral (select * from tekil.open_deposit x where x.came_on between y.pays_on and y.until offset 0) o),
    -- Which deposits have a merchant number, or a payout's own reference, in their text.
    told as materialized (
        select distinct k.merchant_no, k.payout_id, x.line_id
          from (select distinct p.merchant_no as name, p.merchant_no, null::uuid as payout_id from expected p where p.merchant_no is not null
                union all select n.name, null, p.payout_id from expected p cross join lateral unnest(p.names) n (name)) k
          cross join lateral (select tekil.reference_words(k.name) as words offset 0) w
          cross join lateral (select o.line_id from tekil.deposit_word o where o.word = md5(w.words[1])::uuid offset 0) x
         where cardinality(w.words) = 1 or tekil.names_in_deposit(x.line_id, array[k.name])),
    fits as materialized (
        select s.payouts, d.line_id, c.claim, min(c.claim) over (partition by d.line_id) as least
          from sets s
          join came d on (d.pays_on, d.currency, d.amount_minor) = (s.pays_on, s.currency, s.total)
          cross join lateral (
              select case when (d.line_id, s.merchant_no) in (select t.line_id, t.merchant_no from told t where t.merchant_no is not null)
                               or cardinality(s.payouts) = 1
                                  and (d.line_id, s.payouts[1]) in (select t.line_id, t.payout_id from told t where t.payout_id is not null)
                          then case when d.is_on_day then 1 else 2 end
                          when d.line_id in (select t.line_id from told t) then 6
                          when s.provider_id in (select v.provider_id from tekil.provider v where v.bank_text is not null)
                               and s.provider_id = any (tekil.deposit_providers(d.line_id))
                          then case when d.is_on_day then 3 else 4 end
                          when s.are_sums and d.is_on_day then 5
                          else 6 end as claim offset 0) c
         -- Among many payouts some sum is by chance that of a stranger's transfer.
         where c.claim < 3 or s.is_plain),
    best as (
        select f.payouts, f.line_id, f.claim, count(*) over (partition by f.line_id) as sets from fits f where f.claim = f.least),
    claimed as (
        select b.*, min(b.claim) over (partition by p.id) as least, count(*) over (partition by p.id, b.claim) as rivals
          from best b cross join lateral unnest(b.payouts) p (id)),
    weighed as (
        select c.payouts, c.line_id, c.claim, c.claim < 6 and c.sets = 1 and bool_and(c.claim = c.least and c.rivals = 1) as is_only
          from claimed c group by c.payouts, c.line_id, c.claim, c.sets)
    select w.payouts, array[w.line_id],
           case when w.claim = 6 or w.claim = 5 and w.is_only then 'R13' when w.claim in (3, 4) then 'R14'
                when w.is_only and cardinality(w.payouts) = 1 then 'R11' else 'R12' end,
           w.is_only and w.claim < 5
      from weighed w;
end
$$;

-- Deposits of one day that name a merchant number, and are together what that number is paid on that day.
create or replace function tekil.fit_by_day(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_nestloop = off
    set enable_hashjoin = on
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    with paid as materialized (
        select p.merchant_no, p.currency, p.pays_on, array_agg(p.payout_id order by p.payout_id) as payouts,
               sum(p.amount_minor) as total
          from tekil.open_payout p
         where p.payout_id = any (payout_ids) and not p.is_rest and p.merchant_no is not null
         group by p.provider_id, p.merchant_no, p.currency, p.pays_on),
    -- Each number is looked up once, whatever its days.
    entries as materialized (
        select n.merchant_no, d.*
          from (select p.merchant_no, min(p.pays_on) as first_on, max(p.pays_on) as last_on from paid p group by 1) n
          cross join lateral (select tekil.reference_words(n.merchant_no) as words offset 0) w
          cross join lateral (select o.line_id from tekil.deposit_word o where o.word = md5(w.words[1])::uuid offset 0) x
          cross join lateral (select * from tekil.open_deposit o where o.line_id = x.line_id offset 0) d
         where d.came_on between n.first_on and n.last_on
           and (cardinality(w.words) = 1 or tekil.names_in_deposit(d.line_id, array[n.merchant_no]))),
    named as (
        -- A deposit that names two of these numbers is neither's.
        select p.payouts, p.total, d.line_id, d.amount_minor, count(*) over (partition by d.line_id) as numbers
          from paid p join entries d on (d.merchant_no, d.currency, d.came_on) = (p.merchant_no, p.currency, p.pays_on))
    select n.payouts, array_agg(n.line_id order by n.line_id),
           case when cardinality(n.payouts) = 1 and count(*) = 1 then 'R11' else 'R12' end, true
      from named n where n.numbers = 1
     group by n.payouts, n.total having sum(n.amount_minor) = n.total;
end
$$;

-- Payouts that equal the net of one day's bank entries with their reference or merchant number, where the bank debits the commission
-- separately or pays closed days together. A debit also explains the excess of a payout whose gross deposit was matched first.
-- Of overlapping candidates the best one wins, and a tie matches nothing.
create or replace function tekil.fit_by_net(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_nestloop = off
    set enable_hashjoin = on
    set jit = off
as $$
begin
    return query
    with expected as materialized (
        select p.payout_id, p.provider_id, p.names, p.merchant_no, p.currency, p.pays_on, s.awaited_minor, s.parts, b.opens_on,
               case when p.merchant_no is not null then console.due_day(b.opens_on, 3) end as until
          from tekil.payout p join tekil.payout_standing s using (payout_id) cross join lateral console.banking_day(p.pays_on) b (opens_on)
         where p.payout_id = any (payout_ids) and not s.has_failed and s.awaited_minor <> 0
           and (s.parts = 0 or s.awaited_minor < 0 and p.written_off_minor = 0)),
    names as materialized (
        select p.payout_id, p.currency, n.name, n.is_reference, p.pays_on - case when n.is_reference then 3 else 0 end as first_on,
               case when n.is_reference then p.pays_on + 90 else p.until end as last_on
          from expected p
         cross join lateral (select p.merchant_no, false union all select unnest(p.names), true
                             union all select t.trace, true from tekil.applied_trace t
                                        where t.provider_id = p.provider_id and t.reference = any (p.names)) n (name, is_reference)
         where n.name is not null),
    -- Each name is looked up once, because many payouts share a merchant number.
    entries as materialized (
        select n.name, n.is_reference, d.*
          from (select k.name, k.is_reference, min(k.first_on) as first_on, max(k.last_on) as last_on from names k group by 1, 2) n
         cross join lateral (select tekil.reference_words(n.name) as words offset 0) w
         cross join lateral (select o.line_id from tekil.deposit_word o where o.word = md5(w.words[1])::uuid offset 0) x
         cross join lateral (select * from (select * from tekil.open_deposit union all select * from tekil.open_debit) o
                              where o.line_id = x.line_id offset 0) d
         where d.came_on between n.first_on and n.last_on and (not n.is_reference or length(array_to_string(w.words, '')) >= 6)
           and (cardinality(w.words) = 1 or tekil.names_in_deposit(d.line_id, array[n.name]))),
    named as materialized (
        select n.payout_id, e.line_id, e.amount_minor, e.came_on, bool_or(n.is_reference) as is_reference
          from names n join entries e using (name, is_reference, currency) where e.came_on between n.first_on and n.last_on
         group by 1, 2, 3, 4),
    -- A pool goes by its number, because its list may have thousands of payouts.
    numbered as materialized (
        select g.payouts, row_number() over () as pool
          from (select tekil.payout_pools(array(select e.payout_id from expected e where e.parts = 0))
                union select array[e.payout_id] from expected e) g (payouts)),
    members as materialized (select g.pool, unnest(g.payouts) as payout_id from numbered g),
    pools as materialized (
        select m.pool, count(*) as size, sum(p.awaited_minor) as total, min(p.pays_on) as first_on, max(p.pays_on) as last_on,
               min(p.opens_on) as opens_on
          from members m join expected p using (payout_id) group by m.pool),
    listed as materialized (
        select g.*, k.by_reference, n.payout_id, n.line_id, n.amount_minor, n.came_on,
               row_number() over (partition by g.pool, k.by_reference, n.line_id) as nth
          from pools g join members m using (pool) join named n using (payout_id)
          join (values (true), (false)) k (by_reference) on n.is_reference or not k.by_reference),
    candidates as materialized (
        select g.payouts, c.entries, c.is_net, c.rank
          from (select l.pool, array_agg(distinct l.line_id order by l.line_id) as entries,
                       min(l.amount_minor) < 0 or l.first_on < l.opens_on as is_net,
                       rank() over (order by l.by_reference desc, l.came_on not in (l.last_on, l.opens_on), count(distinct l.line_id)) as rank
                  from listed l group by l.pool, l.size, l.total, l.first_on, l.last_on, l.opens_on, l.by_reference, l.came_on
                having sum(l.amount_minor) filter (where l.nth = 1) = l.total and count(distinct l.payout_id) = l.size) c
          join numbered g using (pool)),
    claims as (
        select c.*, count(*) over (partition by m.member order by c.rank) as rivals
          from candidates c cross join lateral unnest(c.payouts::text[] || c.entries::text[]) m (member))
    select c.payouts, c.entries, case cardinality(c.payouts) when 1 then 'R11' else 'R12' end, true
      from claims c where c.is_net group by c.payouts, c.entries, c.rank having max(c.rivals) = 1;
end
$$;

-- Bank debits of exactly the amount that a negative or a returned payout awaits. One is sure if its text has the payout's reference, or the
-- merchant number within three business days, and the two are each other's nearest. The amount alone is only proposed.
create or replace function tekil.fit_debits(payout_ids uuid[]) returns setof tekil.payout_fit
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    return query
    with pairs as materialized (
        select p.payout_id, d.line_id, abs(d.came_on - p.pays_on) as apart,
               tekil.names_in_deposit(d.line_id, p.names)
                   or d.came_on between p.pays_on and console.due_day(console.banking_day(p.pays_on), 3)
                      and tekil.names_in_deposit(d.line_id, array[p.merchant_no]) as is_named
          from tekil.awaited_payout p
         cross join lateral (select * from tekil.open_debit o
                              where o.currency = p.currency and o.amount_minor = p.amount_minor
                                and o.came_on between p.pays_on - 3 and p.pays_on + 90 offset 0) d
         where p.payout_id = any (payout_ids) and p.amount_minor < 0),
    ranked as (
        select x.*, x.is_named and row_number() over (partition by x.payout_id order by x.is_named desc, x.apart, x.line_id) = 1
                               and row_number() over (partition by x.line_id order by x.is_named desc, x.apart, x.payout_id) = 1 as is_sure
          from pairs x)
    select array[r.payout_id], array[r.line_id], case when r.is_sure then 'R11' else 'R13' end, r.is_sure
      from ranked r where r.is_sure or r.apart <= 14;
end
$$;

-- The groups of one merchant number's payouts that a bank may pay together: those of a value date, of a run of closed days, or of those
-- and the next business day. Groups of several days are also formed by card scheme.
create or replace function tekil.payout_pools(payout_ids uuid[]) returns setof uuid[]
    language sql stable rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    select distinct array_agg(p.payout_id order by p.payout_id)
      from tekil.payout p cross join lateral console.banking_day(p.pays_on) b (day)
     where p.payout_id = any (payout_ids)
     group by p.provider_id, p.merchant_no, p.currency, b.day, grouping sets (p.pays_on, cube (p.pays_on < b.day, p.card_scheme))
    having grouping(p.pays_on) = 0 or min(p.pays_on) < max(p.pays_on)
$$;

-- Whether a deposit's text has all words of one of these references.
create or replace function tekil.names_in_deposit(line_id bigint, names text[]) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
declare
    name text;
    words text[];
begin
    foreach name in array names loop
        words := tekil.reference_words(name);
        if cardinality(words) > 0
           and cardinality(words) = (select count(*) from unnest(words) w (word)
                                      where (select d.line_id from tekil.deposit_word d
                                              where d.word = md5(w.word)::uuid and d.line_id = names_in_deposit.line_id) is not null) then
            return true;
        end if;
    end loop;
    return false;
end
$$;

-- The words of a text by which it may name something: those of five characters and more with a digit, the longest first, in
-- capitals and without leading zeros, which many banks leave out. Shorter ones are days, years and running numbers. Lines of a bank's text are broken anywhere, so a word that is broken is told whole too.
-- Its plan is kept from call to call, which a function of SQL alone would make anew.
create or replace function tekil.reference_words(told text) returns text[]
    language plpgsql immutable
    set search_path = pg_catalog
as $$
declare
    plain text := upper(told collate "C");
    parts text[];
begin
    if plain ~ '[?\n]' then
        -- A word may be broken over two or three lines or subfields (?20), with other text right before or after it.
        parts := regexp_split_to_array(replace(plain, E'\r', ''), '\n?\?\n?[0-9]\n?[0-9]\n?|\n');
        plain := array_to_string(parts, ' ') || ' ' || array_to_string(parts, '') || ' '
                 || (select string_agg(array_to_string(parts[i:i + n], ''), ' ')
                       from generate_subscripts(parts, 1) i, generate_series(1, 2) n);
    end if;
    return array(select w.word
                   from (select distinct ltrim(x.word, '0') as word
                           from unnest(string_to_array(regexp_replace(plain, '[^A-Z0-9]+', ' ', 'g'), ' ')) x (word)
                          where x.word ~ '[0-9]') w
                  where length(w.word) >= 5 and w.word !~ '^20[0-9]{2}(0[1-9]|1[0-2])([0-2][0-9]|3[01])$'
                  order by length(w.word) desc, w.word collate "C");
end
$$;
grant execute on function tekil.reference_words(text) to tekil_engine;

-- Payouts and deposits that are the same money by a rule; is_sure: nothing else is, else it is only proposed.
create type tekil.payout_fit as (
    payouts uuid[], deposits bigint[], rule text, is_sure boolean);
