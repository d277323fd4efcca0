-- The opening, debts and debt cases of a customer's wallets, as rows of the customer's timeline.
create or replace function tekil.wallet_events(c tekil.customer) returns setof tekil.customer_event
    language sql stable rows 2
as $$
    select x.* from tekil.account a
     cross join lateral (
        select 'account/' || a.account_id, 'wallet', a.created_at, a.created_at, 'account/' || a.account_id, a.status,
               null::bigint, a.currency, a.account_id::text, null::text, null::text
        union all
        select 'debt/' || d.transaction_id, 'debt', t.posted_at, t.posted_at, 'account/' || a.account_id, d.cause,
               abs(d.amount_minor), a.currency, a.account_id::text, null, null
          from tekil.debt_change d
         cross join lateral (select y.posted_at from tekil.ledger_transaction y where y.transaction_id = d.transaction_id offset 0) t
         where d.account_id = a.account_id
        union all
        select 'case/' || k.case_id, 'case', k.opened_at, k.opened_at, 'case/' || k.case_id, k.state, k.at_risk_minor, k.currency,
               a.account_id::text, null, k.kind
          from tekil.reconciliation_case k where k.subject = md5('debt ' || a.account_id)::uuid and k.operation_id is null) x
     where a.account_id = any (c.wallets)
$$;
revoke all on function tekil.wallet_events(tekil.customer) from public;
