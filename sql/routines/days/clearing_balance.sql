-- needs: ledger/account_balance
-- What a provider owed in a currency at an instant, by the ledger: today's balance without the entries since then.
create or replace function tekil.clearing_balance(provider bigint, of_currency text, until timestamptz) returns numeric
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(sum(b.available_minor::numeric + b.reserved_minor + (
               select coalesce(sum(e.amount_minor), 0) from tekil.ledger_entry e where e.account_id = a.account_id and e.posted_at >= until)), 0)
      from tekil.account a cross join lateral (select * from tekil.account_balance x where x.account_id = a.account_id offset 0) b
     where a.kind = 'system' and a.purpose = 'clearing' and a.provider_id = provider and a.currency = of_currency
$$;
revoke all on function tekil.clearing_balance from public;
