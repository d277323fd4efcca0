-- A debt that its account does not repay gets a case, and may be written off.

-- Makes an account's debt case equal to what it owes beyond its unspent wallets, and schedules the next review. The caller
-- holds the debt. `increase` is a change that the case should list; without one, a case opens only if there is none.
-- Wallets change without the debt, so a debt that they cover in whole or part is reviewed daily. Once they stop covering
-- it, the next sales get the usual 14 days to repay it.
create or replace function tekil.review_debt(account bigint, increase tekil.debt_change) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    subject constant uuid := md5('debt ' || account)::uuid;
    debt constant tekil.debt := (select d from tekil.debt d where d.account_id = account);
    covered constant bigint := tekil.unspent_wallets(account);
    at_risk constant bigint := debt.owed_minor - covered;
    next_review constant timestamptz := case when covered > 0 then clock_timestamp() + interval '1 day' end;
begin
    if at_risk <= 0 then
        update tekil.debt d set is_covered = true, case_due_at = next_review where d.account_id = account;
        -- Such a debt may last forever, so its causes must not pile up. A dispute stays, because its win can come much later.
        delete from tekil.debt_cause c
         where c.account_id = account and not c.is_written_off
           and not exists (select from jsonb_object_keys(c.amounts) k
                            where exists (select from tekil.dispute d where d.operation_id = k::uuid offset 0));
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'debt' and c.subject = subject and c.state = 'open';
        return;
    elsif debt.is_covered and increase.transaction_id is null then
        update tekil.debt d set is_covered = false, case_due_at = clock_timestamp() + interval '14 days' where d.account_id = account;
        return;
    end if;

    update tekil.debt d set is_covered = false, case_due_at = next_review where d.account_id = account;
    update tekil.reconciliation_case c set at_risk_minor = at_risk
     where c.kind = 'debt' and c.subject = subject and c.state = 'open';
    if not found or increase.transaction_id is not null then
        perform tekil.open_subject_cases('{debt}', '{null}', array[subject], null,
                    array[coalesce(increase.transaction_id, gen_random_uuid())::text],
                    array[jsonb_strip_nulls(jsonb_build_object('accountId', account, 'operationId', increase.operation_id,
                        'amountMinor', least(increase.amount_minor, at_risk), 'atRiskMinor', at_risk, 'currency', a.currency,
                        'providerId', (select p.provider_id from tekil.payment p where p.operation_id = increase.operation_id)))],
                    '00000000-0000-0000-0000-000000000000')
           from tekil.account a where a.account_id = account;
    end if;
end
$$;

-- The money in the wallets of an own shop, for its collection account; zero for any other account. The provider pays
-- top-ups out to the shop before its customers spend them, so the collection account owes that much until they do.
-- An account that operators opened counts as a wallet if one of its last thousand entries is a top-up.
create or replace function tekil.unspent_wallets(account bigint) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    collection constant tekil.account := (select a from tekil.account a where a.account_id = account);
begin
    if not exists (select from tekil.provider v where v.payout_merchant_id = collection.collection_of) then
        return 0;
    end if;
    return (
        select coalesce(sum(b.available_minor + b.reserved_minor), 0)
          from tekil.merchant_account g
         cross join lateral (select * from tekil.account x where x.account_id = g.account_id offset 0) a
         cross join lateral (select * from tekil.account_balance x where x.account_id = g.account_id offset 0) b
         where g.merchant_id = collection.collection_of and a.currency = collection.currency and a.collection_of is null
           and (a.is_wallet or exists (
                   select from (select e.transaction_id from tekil.ledger_entry e where e.account_id = a.account_id
                                 order by e.posted_at desc limit 1000) recent
                    where (select p.source from tekil.payment p where p.operation_id = recent.transaction_id) = 'top_up')));
end
$$;
grant execute on function tekil.unspent_wallets to tekil_engine;

-- Money that comes back for the cause of a written-off debt belongs to the operator, who bore the loss. This makes that
-- much a debt again, and the credit that the caller posts next repays it. Any other credit stays with the account.
--
-- It is the only place that decides this. Its callers are the two ways in which money comes back: tekil.post_dated
-- (bookings, withdrawals, disputes, reports and voids), and the trigger below (a refund that fails).
-- The reversal has the time of that money, but is never before the write-off.
-- A cause gets back at most what it added to the debt, and an account at most what is still written off.
create or replace function tekil.reverse_write_offs(movements tekil.debt_movement[], posted_by text,
    moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    credited tekil.account;
    by_cause jsonb;
    returned bigint;
    written_off bigint;
    payment uuid;
    id uuid;
begin
    for credited in
        select a.* from tekil.account a
         where a.account_id = any (array(select distinct m.account_id from unnest(movements) m where m.amount_minor > 0))
           and exists (select from tekil.debt_cause c where c.account_id = a.account_id and c.is_written_off offset 0)
         order by a.account_id
    loop
        perform tekil.lock_balances(array[credited.account_id]);
        select jsonb_object_agg(r.cause, -r.amount_minor), sum(r.amount_minor) into by_cause, returned
          from (select s.cause, least(sum(s.credited_minor), sum(s.lost_minor)) as amount_minor
                  from (select m.cause, m.amount_minor, 0 from unnest(movements) m where m.account_id = credited.account_id
                        union all
                        select k.key::uuid, 0, k.value::bigint from tekil.debt_cause c, jsonb_each_text(c.amounts) k
                         where c.account_id = credited.account_id and c.is_written_off) s (cause, credited_minor, lost_minor)
                 group by s.cause) r
         where r.amount_minor > 0;
        continue when returned is null;

        select coalesce(-sum(c.amount_minor), 0) into written_off from tekil.debt_change c
         where c.account_id = credited.account_id and c.cause in ('written_off', 'reinstated');
        id := gen_random_uuid();
        if returned < written_off then
            insert into tekil.debt_cause (transaction_id, account_id, amounts, is_written_off)
            values (id, credited.account_id, by_cause, true);
        else
            returned := written_off;
            delete from tekil.debt_cause c where c.account_id = credited.account_id and c.is_written_off;
            continue when returned <= 0;
        end if;

        -- For the payment's history, if there is only one.
        select min(o.payment_id::text)::uuid into payment
          from jsonb_object_keys(by_cause) k
         cross join lateral (select x.payment_id from tekil.operation x where x.operation_id = k::uuid limit 1) o
        having count(*) = 1;
        perform tekil.post_backdated(
            array[tekil.transaction_row(transaction_id => id, kind => 'debt', payment_id => payment,
                                        posted_by => posted_by)],
            tekil.entry_pair(id, tekil.system_account('receivable', credited.currency, null),
                             tekil.system_account('loss', credited.currency, null), returned, credited.currency),
            greatest(moment, (select max(t.posted_at)
                                from tekil.debt_change c join tekil.ledger_transaction t using (transaction_id)
                               where c.account_id = credited.account_id and c.cause = 'written_off')));
        perform tekil.change_debt(credited.account_id, 'reinstated', returned, id, payment);
    end loop;
end
$$;

-- A refund that fails releases its reservation, which may have been advanced. An engine cannot change a debt, so this
-- runs as the owner.
create or replace function tekil.follow_failed_refund() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    perform tekil.reverse_write_offs(array[tekil.debt_movement_of(new.account_id, new.refund_id, new.amount_minor)],
                                     'refund ' || new.refund_id, clock_timestamp());
    return null;
end
$$;

create or replace trigger failed after update of status on tekil.refund
    for each row when (new.status = 'Failed' and old.status <> 'Failed') execute function tekil.follow_failed_refund();
