-- needs: holds/lock_balances holds/review_holds posting/post
-- Releases a case's money for a posting in this transaction. Debts and other cases get what is left of it at the commit.
create or replace function tekil.release_hold(of_case bigint) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    accounts constant bigint[] := array(select h.account_id from tekil.case_hold h where h.case_id = of_case);
begin
    if cardinality(accounts) = 0 then
        return;
    end if;
    perform tekil.review_holds(array[of_case]);
    -- With the clearing account, in the order of the posting that follows.
    perform tekil.lock_balances(accounts || array(
        select a.account_id from tekil.reconciliation_case c join tekil.account a using (provider_id, currency)
         where c.case_id = of_case and a.kind = 'system' and a.purpose = 'clearing'));
    delete from tekil.case_hold h where h.case_id = of_case;
    perform tekil.post(array[row (null, 'hold', null, null, null)::tekil.transaction_row], array(
        select row (r.operation_id, 'reservation', null, r.account_id, r.amount_minor, r.currency, 'Released')::tekil.effect_row
          from tekil.case_reservation k join tekil.stored_reservation r on r.operation_id = k.reservation_id
         where k.case_id = of_case and r.ended_at is null), clock_timestamp(), true);
end
$$;
revoke all on function tekil.release_hold from public;
