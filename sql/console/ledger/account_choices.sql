-- The accounts that the picker offers for a typed code, number or name, or the one that :wanted names like a line of a
-- journal entry. An exact code or number comes first. The scope is journal, holders (open accounts that are not the
-- system's) or all. A name has no index: where few match, this reads accounts until it has enough.
with given as not materialized (
    select :scope::text as scope, :currency::text as currency, :typed::text as typed, :wanted::jsonb as wanted,
           :titles::jsonb as titles,
           coalesce(:wanted::jsonb ->> 'accountId', substring(:typed::text from '^[0-9]{1,18}$'))::bigint as number),
offered as not materialized (
    select j.*, g.currency from given g, console.journal_accounts(g.currency) j where g.scope = 'journal'
    union all
    select a.account_id, a.code, a.class_name, a.kind, a.purpose, a.owner, a.currency
      from given g, console.coded_account a
     where g.scope = 'all'
        or a.currency = g.currency and a.status = 'open' and a.kind <> 'system'
           and (g.scope = 'holders' or a.purpose = 'general')),
matching as not materialized (
    select o.* from given g, offered o
     where case when g.wanted <> '{}'
                then o.purpose = g.wanted ->> 'purpose'
                     and coalesce(o.owner = coalesce(g.wanted ->> 'provider', g.wanted ->> 'merchant'), true)
                else starts_with(o.code, g.typed)
                     or strpos(lower(concat_ws(' ', o.code, g.titles ->> o.class_name, o.owner)), lower(g.typed)) > 0
           end),
found as (
    select o.* from given g, offered o where o.account_id = g.number
    union (select m.* from matching m where m.kind = 'system')
    union (select m.* from matching m where m.kind <> 'system' and m.purpose = 'collection' limit 50)
    union (select m.* from matching m where m.purpose = 'general' limit 50))
select f.account_id, f.code, f.class_name, f.purpose, f.owner, f.currency
  from given g, found f
 order by (f.code = g.typed and f.kind = 'system') desc, (f.account_id = g.number) is true desc, f.kind <> 'system',
          f.purpose = 'general', f.currency <> (select console.main_currency()), f.currency, f.code collate "C",
          f.account_id, f.owner
 limit 100
