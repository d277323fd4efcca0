-- A posting that cannot be declined, such as a chargeback, may exceed its account. The account then owes the rest, and
-- pays from its next credits.

-- Posts a transfer that cannot be declined, because the provider has moved the money already. What the source account
-- lacks is credited to it first, from the receivable account, and becomes its debt. It falls on `day`, or else today.
-- `cause` is the refund, withdrawal or payment that it concerns. A refund's debt also counts as its payment's.
create or replace function tekil.post_or_owe(transaction_id uuid, kind text, source bigint, target bigint,
    amount_minor bigint, posted_by text, payment uuid, cause uuid, day date) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.lock_balances(array[source, target]);
    perform tekil.post_dated(
        array[tekil.transaction_row(transaction_id => transaction_id, kind => kind, payment_id => payment,
                                    posted_by => posted_by)],
        tekil.entry_pair(transaction_id, source, target, amount_minor,
                         (select a.currency from tekil.account a where a.account_id = source)),
        day,
        array[tekil.debt_movement_of(target, cause, amount_minor),
              tekil.debt_movement_of(source, cause, -amount_minor),
              tekil.debt_movement_of(source, nullif(payment, cause), -amount_minor)],
        payment, is_urgent => true);
end
$$;

-- Credits a locked account what it lacks of an amount, from the receivable account, and makes that its debt. With
-- is_netted, the next sales are expected to repay a new debt, so it gets its case only after 14 days.
create or replace function tekil.advance(account bigint, amount_minor bigint, moment timestamptz, posted_by text,
    payment uuid, is_netted boolean) returns uuid
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    shortfall constant bigint := amount_minor - (select b.available_minor from tekil.account_balance b
                                                  where b.account_id = account);
    id uuid;
begin
    if shortfall <= 0 or (select a.may_overdraw from tekil.account a where a.account_id = account) then
        return null;
    end if;
    id := tekil.post_debt(account, shortfall, moment, posted_by, payment);
    perform tekil.change_debt(account, case when is_netted then 'netted' else 'incurred' end, shortfall, id, payment);
    return id;
end
$$;

-- Records a change of what an account owes, and keeps the account's case in line with it. The caller has posted the
-- transaction to the receivable account, and holds the account. The cause netted is incurred, with a delayed case.
create or replace function tekil.change_debt(account bigint, cause text, amount_minor bigint, transaction_id uuid, payment uuid)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    subject constant uuid := md5('debt ' || account)::uuid;
    owed constant bigint := coalesce((select d.owed_minor from tekil.debt d where d.account_id = account), 0) + amount_minor;
    change tekil.debt_change;
begin
    insert into tekil.debt_change values (transaction_id, account, replace(cause, 'netted', 'incurred'), amount_minor, payment)
    returning * into change;
    if cause = 'written_off' then
        update tekil.debt_cause c set is_written_off = true where c.account_id = account and not c.is_written_off;
    end if;
    if owed = 0 then
        delete from tekil.debt d where d.account_id = account;
        delete from tekil.debt_cause c where c.account_id = account and not c.is_written_off;
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'debt' and c.subject = subject and c.state = 'open';
        return;
    end if;
    insert into tekil.debt (account_id, owed_minor, case_due_at) values (account, owed, clock_timestamp() + interval '14 days')
    on conflict (account_id) do update set owed_minor = excluded.owed_minor;
    if cause = 'incurred' then
        perform tekil.review_debt(account, change);
    elsif exists (select from tekil.reconciliation_case c where c.kind = 'debt' and c.subject = subject and c.state = 'open') then
        perform tekil.review_debt(account, null);
    end if;
end
$$;

-- Pays the debts of these accounts from what they have available, and then fills their cases' holds.
-- tekil.move_accounts calls it, so that a credit pays a
-- debt before anything can spend it. It runs as the owner, because an engine cannot change a debt.
create or replace function tekil.collect_debts(accounts bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    debt record;
    payable bigint;
    id uuid;
begin
    for debt in select d.account_id, d.owed_minor, a.currency from tekil.debt d join tekil.account a using (account_id)
                 where d.account_id = any (accounts) order by d.account_id for update of d
    loop
        payable := least(debt.owed_minor, (select b.available_minor from tekil.account_balance b where b.account_id = debt.account_id));
        continue when payable <= 0;
        id := gen_random_uuid();
        if tekil.post_transfer(id, 'debt', debt.account_id, tekil.system_account('receivable', debt.currency, null), payable,
                               'debt collection') <> 'done' then
            raise exception 'the balance of account % changed meanwhile', debt.account_id using errcode = '40001';
        end if;
        perform tekil.change_debt(debt.account_id, 'repaid', -payable, id, null);
    end loop;
    perform tekil.fill_holds(accounts);
end
$$;
grant execute on function tekil.collect_debts(bigint[]) to tekil_engine;

-- What a posting that cannot be declined takes from an account (negative) or returns to it, and why. The cause is the id
-- of the payment, refund, withdrawal or payout that it concerns. See tekil.reverse_write_offs.
create type tekil.debt_movement as (
    account_id bigint, cause uuid, amount_minor bigint);

create or replace function tekil.debt_movement_of(account_id bigint, cause uuid, amount_minor bigint)
    returns tekil.debt_movement
    language sql immutable parallel safe
    return row (account_id, cause, amount_minor)::tekil.debt_movement;

-- The cause of a posting from a report. A line that names no operation is its own cause.
create or replace function tekil.settlement_cause(payment uuid, withdrawal uuid, payout uuid, line bigint) returns uuid
    language sql immutable parallel safe
    return coalesce(payment, withdrawal, payout, md5('line ' || line::text)::uuid);

-- Notes the debits for which tekil.advance has just increased a debt. Without an advance it does nothing.
-- Any of several debits may be the one that did not fit, so each counts in full, up to the advance.
create or replace function tekil.note_debt_causes(advance uuid, movements tekil.debt_movement[]) returns void
    language plpgsql strict
    set search_path = pg_catalog
as $$
begin
    insert into tekil.debt_cause (transaction_id, account_id, amounts, is_written_off)
    select c.transaction_id, c.account_id, jsonb_object_agg(d.cause, least(d.debited_minor, c.amount_minor)), false
      from tekil.debt_change c
     cross join lateral (select m.cause, -sum(m.amount_minor) as debited_minor from unnest(movements) m
                          where m.account_id = c.account_id and m.cause is not null
                          group by m.cause having sum(m.amount_minor) < 0) d
     where c.transaction_id = advance
     group by c.transaction_id, c.account_id;
end
$$;

-- The warning for an effect that debits an account by more than it has.
create or replace function tekil.debt_warning(entries tekil.effect_preview[]) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select case when exists (
               select from (select e.account_id, -sum(e.amount_minor) as debited from unnest(entries) e group by e.account_id) d
                 join tekil.account a on a.account_id = d.account_id and not a.may_overdraw
                where d.debited > (select b.available_minor from tekil.account_balance b where b.account_id = d.account_id))
           then '["creates_debt"]' else '[]' end::jsonb
$$;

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
                   from tekil.debt_change c
                  cross join lateral (select * from tekil.ledger_entry x
                                       where x.transaction_id = c.transaction_id offset 0) e
                   join tekil.account a on a.account_id = e.account_id and a.purpose = 'receivable'
                  group by c.account_id) h using (account_id)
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
grant execute on function tekil.verify_debts() to tekil_engine;

-- The accounts that owe money, or lack what a case wants to hold. Whatever becomes available there goes to tekil.collect_debts.
create or replace view tekil.short_account as
select d.account_id, 'account_owes' as reason from tekil.debt d
union all
select h.account_id, 'money_held' from tekil.case_hold h where h.held_minor < h.wanted_minor;
grant select on tekil.short_account to tekil_engine;
