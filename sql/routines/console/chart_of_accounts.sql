-- Accounts by their code: the choices of the account picker, and the currency that it and the reports show first.

-- The currency of most payments. Before the first payment it is that of most of the newest accounts.
create function console.main_currency() returns text
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select coalesce((select t.currency from tekil.payment_total t group by 1 order by sum(t.payments) desc, 1 limit 1),
                    (select a.currency from (select * from tekil.account x order by x.account_id desc limit 1000) a
                      group by 1 order by count(*) desc, 1 limit 1),
                    'TRY')
$$;
grant execute on function console.main_currency to tekil_support, tekil_auditor, tekil_admin;

-- Every account with its code and its class's name. `owner` is a provider's, a merchant's or the holder's name.
create view console.coded_account as
select a.account_id, concat_ws('-', k.code, a.provider_id) as code, k.name as class_name, a.kind, a.purpose, a.currency,
       a.status,
       case when a.kind = 'system' then (select v.name from tekil.provider v where v.provider_id = a.provider_id)
            when a.purpose = 'collection' then (select m.name from tekil.merchant m
                                                 where m.merchant_id = a.collection_of)
            when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
            else a.owner_name end as owner
  from tekil.account a join tekil.account_class k on (k.kind, k.purpose) = (a.kind, a.purpose);
grant select on console.coded_account to tekil_support, tekil_auditor, tekil_admin;

-- The system and collection accounts that a journal entry can name in a currency, whether they exist yet or not.
-- A reserve is one account, but an entry names its provider.
create function console.journal_accounts(of_currency text)
    returns table (account_id bigint, code text, class_name text, kind text, purpose text, owner text)
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select (select a.account_id from tekil.account a
             where a.kind = 'system' and a.purpose = k.purpose and a.currency = of_currency
               and coalesce(a.provider_id, 0) = case k.purpose when 'clearing' then v.provider_id else 0 end),
           concat_ws('-', k.code, case k.purpose when 'clearing' then v.provider_id end), k.name, k.kind, k.purpose,
           v.name
      from tekil.account_class k
      left join tekil.provider v on k.purpose in ('clearing', 'reserve') and v.kind <> 'internal'
     where k.kind = 'system' and k.purpose <> 'receivable'
       and (v.provider_id is not null or k.purpose not in ('clearing', 'reserve'))
    union all
    select a.account_id, k.code, k.name, k.kind, k.purpose, m.name
      from tekil.account_class k
     cross join tekil.merchant m
      left join tekil.account a on a.collection_of = m.merchant_id and a.currency = of_currency
     where k.purpose = 'collection' and a.status is distinct from 'closed'
$$;
grant execute on function console.journal_accounts to tekil_support, tekil_auditor, tekil_admin;
