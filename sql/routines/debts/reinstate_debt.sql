-- needs: debts/change_debt ledger/post_transfer ledger/system_account
-- Before up to `most` of a payment's chargeback returns to an account: takes back the write-off of the debt that it caused,
-- so that the account does not get money that it never paid.
create or replace function tekil.reinstate_debt(account bigint, payment uuid, most bigint, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := gen_random_uuid();
    currency constant text := (select a.currency from tekil.account a where a.account_id = account for no key update);
    reinstated bigint;
begin
    select least(most, coalesce(-sum(c.amount_minor) filter (where c.cause in ('written_off', 'reinstated')), 0),
                 coalesce(sum(c.amount_minor * case c.cause when 'incurred' then 1 else -1 end) filter (where c.operation_id = payment), 0))
      into reinstated from tekil.debt_change c where c.account_id = account;
    if reinstated > 0 then
        perform tekil.post_transfer(id, 'debt', tekil.system_account('receivable', currency, null),
                                    tekil.system_account('loss', currency, null), reinstated, posted_by, payment);
        perform tekil.change_debt(account, 'reinstated', reinstated, id, payment);
    end if;
end
$$;
revoke all on function tekil.reinstate_debt(bigint, uuid, bigint, text) from public;
