-- needs: journal/journal_lines journal/journal_item actions/effect_json days/parse_day days/business_day days/day_start ledger/account_balance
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
revoke all on function tekil.preview_journal_entry from public;
