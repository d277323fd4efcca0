-- needs: debts/change_debt debts/debt_movement holds/lock_balances ledger/post_transfer ledger/system_account
-- Money that comes back for the cause of a written-off debt belongs to the operator, who bore the loss. This makes that
-- much a debt again, and the credit that the caller posts next repays it. Any other credit stays with the account.
--
-- It is the only place that decides this. Its callers are the three ways in which money comes back: tekil.post_or_owe
-- (bookings and withdrawals), tekil.post_dated (disputes, reports and voids), and the trigger below (a refund that fails).
-- A cause gets back at most what it added to the debt, and an account at most what is still written off.
create or replace function tekil.reverse_write_offs(movements tekil.debt_movement[], posted_by text) returns void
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
        perform tekil.post_transfer(id, 'debt', tekil.system_account('receivable', credited.currency, null),
                                    tekil.system_account('loss', credited.currency, null), returned, posted_by, payment);
        perform tekil.change_debt(credited.account_id, 'reinstated', returned, id, payment);
    end loop;
end
$$;
revoke all on function tekil.reverse_write_offs from public;

-- A refund that fails releases its reservation, which may have been advanced. An engine cannot change a debt, so this
-- runs as the owner.
create or replace function tekil.follow_failed_refund() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    perform tekil.reverse_write_offs(array[tekil.debt_movement_of(new.account_id, new.refund_id, new.amount_minor)],
                                     'refund ' || new.refund_id);
    return null;
end
$$;
revoke all on function tekil.follow_failed_refund from public;

create or replace trigger failed after update of status on tekil.refund
    for each row when (new.status = 'Failed' and old.status <> 'Failed') execute function tekil.follow_failed_refund();
