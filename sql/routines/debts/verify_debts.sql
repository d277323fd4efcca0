-- needs: ledger/account_balance
-- The receivable account equals the accounts' debts. Each debt equals its history, has a case, and is collected. A row names a problem.
create or replace function tekil.verify_debts() returns table (subject text, problem text)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    select 'receivable ' || currency, 'is ' || coalesce(r.minor, 0) || ', but accounts owe ' || coalesce(d.minor, 0)
      from (select a.currency, a.available_minor as minor from tekil.account a where a.kind = 'system' and a.purpose = 'receivable') r
      full join (select a.currency, sum(x.owed_minor) as minor from tekil.debt x join tekil.account a using (account_id) group by a.currency) d
     using (currency)
     where coalesce(r.minor, 0) <> coalesce(d.minor, 0)
    union all
    select 'account ' || account_id, 'owes ' || coalesce(d.owed_minor, 0) || ', but its debt postings sum to ' || coalesce(h.minor, 0)
      from tekil.debt d
      full join (select c.account_id, -sum(e.amount_minor) as minor
                   from tekil.debt_change c join tekil.ledger_entry e using (transaction_id)
                   join tekil.account a on a.account_id = e.account_id and a.purpose = 'receivable' group by c.account_id) h using (account_id)
     where coalesce(d.owed_minor, 0) <> coalesce(h.minor, 0)
    union all
    select 'account ' || d.account_id, 'owes ' || d.owed_minor || ' while it has ' || b.available_minor || ' available'
      from tekil.debt d cross join lateral (select * from tekil.account_balance x where x.account_id = d.account_id offset 0) b
     where b.available_minor > 0
    union all
    select 'account ' || account_id, 'owes ' || coalesce(d.owed_minor, 0) || ', but its case has ' || coalesce(c.at_risk_minor, 0)
      from tekil.debt d
      full join (select (x.facts ->> 'accountId')::bigint as account_id, x.at_risk_minor from tekil.reconciliation_case x
                  where x.kind = 'debt' and x.state = 'open') c using (account_id)
     where d.owed_minor is distinct from c.at_risk_minor and d.case_due_at is null
$$;
revoke all on function tekil.verify_debts() from public;
grant execute on function tekil.verify_debts() to tekil_engine;
