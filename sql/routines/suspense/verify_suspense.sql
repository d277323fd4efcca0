-- Suspense equals the sum of its open cases, each entry belongs to cases, and each move was approved. A row names a problem.
create or replace function tekil.verify_suspense() returns table (subject text, problem text)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with account as (select * from tekil.account a where a.kind = 'system' and a.purpose = 'suspense'),
    suspense_case as (
        select c.*, (select coalesce(sum(s.amount_minor), 0) from tekil.suspense_entry s where s.case_id = c.case_id) as left_minor
          from tekil.reconciliation_case c where c.kind = 'suspense')
    select 'suspense ' || currency, 'is ' || coalesce(a.available_minor, 0) || ', but its open cases sum to ' || coalesce(c.minor, 0)
      from account a
      full join (select x.currency, sum(x.at_risk_minor * sign(x.left_minor)) as minor from suspense_case x
                  where x.state = 'open' group by x.currency) c using (currency)
     where coalesce(a.available_minor, 0) <> coalesce(c.minor, 0)
    union all
    select 'case ' || c.case_id, 'is ' || c.state || ' with ' || c.at_risk_minor || ' at risk, but has ' || c.left_minor || ' in suspense'
      from suspense_case c where abs(c.left_minor) <> case c.state when 'open' then c.at_risk_minor else 0 end
    union all
    select 'transaction ' || e.transaction_id, 'has a suspense entry without a case'
      from account a join tekil.ledger_entry e using (account_id)
     where e.amount_minor is distinct from (select sum(s.amount_minor) from tekil.suspense_entry s
                                             where s.transaction_id = e.transaction_id and s.line = e.line)
    union all
    select 'transaction ' || t.transaction_id, 'moves suspense without an executed request'
      from account a join tekil.ledger_entry e using (account_id) join tekil.ledger_transaction t using (transaction_id)
     where t.kind = 'suspense' and not exists (
           select from tekil.action_request r
            where r.request_id = t.transaction_id and r.state = 'executed' and r.amount_minor = abs(e.amount_minor))
$$;
revoke all on function tekil.verify_suspense() from public;
grant execute on function tekil.verify_suspense() to tekil_engine;
