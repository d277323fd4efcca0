-- needs: days/account_class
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
revoke all on function tekil.journal_lines from public;
