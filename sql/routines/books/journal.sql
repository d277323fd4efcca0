-- The action journal_entry: an accountant's posting, with two approvals.

-- The effect of journal_entry. Its object is a voucher number, which is posted once. The evidence's member `entry` has currency and
-- lines, and may have a date and a clearing item. A refusal's facts name the line.
create or replace function tekil.preview_journal_entry(voucher text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    entry constant jsonb := evidence -> 'entry';
    day constant date := tekil.parse_day(entry ->> 'date');
    item record;
    look tekil.action_look;
    given record;
begin
    if length(entry::text) > 6000 then
        look.code := 'lines_invalid';
        return look;
    end if;
    select * into item from tekil.journal_item(entry ->> 'item');
    look.currency := (select c.code from tekil.currency c where c.code = entry ->> 'currency');
    select count(*) between 2 and 20 and count(l.amount_minor) = count(*) as is_complete,
           count(distinct (l.purpose, l.provider_id, coalesce(-l.merchant_id, l.account_id))) < count(*) as repeats_account,
           sum(l.amount_minor) as difference, sum(greatest(l.amount_minor, 0)) as total, bool_or(l.purpose = 'suspense') as uses_suspense,
           min(l.line) filter (where l.purpose is null) as unusable, min(l.line) filter (where l.purpose = 'receivable') as controlled,
           min(l.line) filter (where l.purpose in ('general', 'collection') and -l.amount_minor > coalesce(b.available_minor, 0)) as overdrawn,
           sum(l.amount_minor) filter (where l.purpose = 'clearing' and l.provider_id = item.provider_id) as cleared,
           jsonb_agg(jsonb_build_object('line', l.line, 'accountId', l.account_id, 'purpose', l.purpose, 'owner', l.owner, 'amountMinor', l.amount_minor,
               'accountName', (select a.owner_name from tekil.account a where a.account_id = l.account_id), 'currency', look.currency)
               order by l.line) as entries
      into given
      from tekil.journal_lines(entry) l
      left join lateral (select * from tekil.account_balance x where x.account_id = coalesce(l.account_id, (
                select a.account_id from tekil.account a where a.collection_of = l.merchant_id and a.currency = look.currency)) offset 0) b on true;
    look.code := case
        when coalesce(voucher, '') !~ '^[A-Za-z0-9][A-Za-z0-9._/-]{0,39}$' then 'voucher_invalid'
        when exists (select from tekil.action_request r where r.kind = 'journal_entry' and r.object_id = voucher and r.state = 'executed') then 'voucher_used'
        when look.currency is null or not given.is_complete then 'lines_invalid'
        when given.unusable is not null then 'account_invalid'
        when given.controlled is not null then 'account_controlled'
        when given.repeats_account then 'lines_invalid'
        when given.difference <> 0 then 'entry_unbalanced'
        when entry ? 'date' and (day <= tekil.business_day(statement_timestamp())) is not true then 'date_invalid'
        when (select tekil.day_start(day + 1, c.time_zone) <= c.posts_from from tekil.ledger_calendar c where c.only_row) then 'day_closed'
        when given.overdrawn is not null then 'entry_overdraws'
        when entry ? 'item' and (item.currency = look.currency and given.cleared / item.amount_minor between 0 and 1) is not true then 'item_mismatch'
        when item.has_case then 'item_has_case' end;
    look.facts := jsonb_strip_nulls(jsonb_build_object('differenceMinor', nullif(given.difference, 0), 'line', case look.code
        when 'account_invalid' then given.unusable when 'account_controlled' then given.controlled when 'entry_overdraws' then given.overdrawn end));
    if look.code is not null then
        return look;
    end if;
    look.object_id := voucher;
    look.object_version := 0;
    look.amount_minor := given.total;
    look.effect := jsonb_build_object('entries', given.entries, 'reservation', null, 'providerCall', null,
        'journal', jsonb_strip_nulls(jsonb_build_object('voucher', voucher, 'date', day, 'item', entry -> 'item', 'itemKind', item.kind,
            'itemReference', item.reference, 'itemMinor', item.amount_minor, 'itemLeftMinor', item.amount_minor - given.cleared)));
    look.warnings := case when given.uses_suspense then '["opens_suspense_case"]' else '[]' end;
    return look;
end
$$;

-- Posts an approved journal_entry under the request's id.
create or replace function tekil.run_journal_entry(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    entry constant jsonb := held.evidence -> 'entry';
    day constant date := coalesce((entry ->> 'date')::date, tekil.business_day(clock_timestamp()));
    effects constant tekil.effect_row[] := array(
        select row (held.request_id, 'entry', l.line, coalesce(l.account_id, tekil.owner_account(l.purpose, held.currency, l.provider_id, l.merchant_id)),
                    l.amount_minor, held.currency, null)::tekil.effect_row from tekil.journal_lines(entry) l);
    look tekil.action_look;
begin
    perform tekil.queue_foreign_shares(l.provider_id, day - 90) from tekil.journal_lines(entry) l where l.purpose = 'clearing';
    -- Balances, the item and the day are checked again under their locks.
    perform from tekil.ledger_calendar c where c.only_row for share;
    perform tekil.lock_accounts(array(select e.account_id from unnest(effects) e));
    look := tekil.preview_journal_entry(held.object_id, held.evidence);
    if look.code is not null or look.effect -> 'journal' <> held.effect -> 'journal' then
        return row ('stale', coalesce(look.code, 'stale'), look.facts)::tekil.action_run;
    end if;
    perform tekil.post_dated(array[row (held.request_id, 'journal', null, held.object_id, posted_by)::tekil.transaction_row], effects,
                             day, '{}', payment => null, is_urgent => false);
    perform tekil.note_journal_entry(held, day, (look.effect #>> '{journal,itemMinor}')::bigint);
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- The clearing item that a journal entry ends, by the item_id of console.clearing_item.
create or replace function tekil.journal_item(item_id text, out provider_id bigint, out currency text, out kind text, out subject text,
    out reference text, out amount_minor bigint, out has_case boolean)
    language sql stable strict
    set search_path = pg_catalog
    set jit = off
as $$
    select i.provider_id, i.currency, i.kind, i.subject, i.reference, i.amount_minor,
           exists (select from tekil.reconciliation_case c
                    where c.state = 'open' and c.kind not in ('suspense', 'debt')
                      and (i.subject in ('line/' || c.line_id, 'case/' || c.case_id) or split_part(i.subject, '/', 2) = c.subject::text))
      from tekil.find_clearing_item(item_id) i
$$;

-- The lines of a journal entry's evidence. Each has amountMinor, with credits positive, and an accountId or the purpose of a system
-- account. Clearing and reserve name a provider, and collection a merchant. Such an account has no id here, because it may not exist yet.
-- purpose is null if the line names no usable account.
create or replace function tekil.journal_lines(entry jsonb)
    returns table (line smallint, account_id bigint, purpose text, provider_id bigint, merchant_id bigint, owner text, amount_minor bigint)
    language sql stable rows 3
    set search_path = pg_catalog
as $$
    select l.place::smallint, case when a.kind <> 'system' and l.given ? 'accountId' then a.account_id end,
           case when a.account_id is not null and (a.status <> 'open' or a.currency <> entry ->> 'currency') then null
                when l.given ? 'accountId' and a.account_id is null or k.purpose in ('clearing', 'reserve') and v.provider_id is null then null
                when a.account_id is not null or m.merchant_id is not null
                  or exists (select from tekil.account_class c where c.kind = 'system' and c.purpose = k.purpose) then k.purpose end,
           v.provider_id, coalesce(m.merchant_id, a.collection_of), coalesce(v.name, m.name),
           case when l.given ->> 'amountMinor' ~ '^-?[1-9][0-9]{0,14}$' then (l.given ->> 'amountMinor')::bigint end
      from jsonb_array_elements(case jsonb_typeof(entry -> 'lines') when 'array' then entry -> 'lines' end) with ordinality l (given, place)
      left join tekil.merchant m on m.name = l.given ->> 'merchant' and l.given ->> 'purpose' = 'collection' and not l.given ? 'accountId'
      left join tekil.account a on a.account_id = case when l.given ->> 'accountId' ~ '^[0-9]{1,18}$' then (l.given ->> 'accountId')::bigint else (
                select x.account_id from tekil.account x where x.collection_of = m.merchant_id and x.currency = entry ->> 'currency') end
     cross join lateral (select coalesce(a.purpose, l.given ->> 'purpose') as purpose) k
      left join tekil.provider v on k.purpose in ('clearing', 'reserve') and v.kind <> 'internal'
                                and coalesce(v.provider_id = a.provider_id, v.name = l.given ->> 'provider')
$$;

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
