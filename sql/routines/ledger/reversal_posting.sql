-- needs: ledger/charge_posting
-- What a Completed refund posts: the collection account is debited from its reservation, and the payer is credited. A closed payer's money
-- goes to suspense (null until that account exists). It has no SET clause, so that statements inline it.
create or replace function tekil.reversal_posting(collection bigint, payer bigint, refunded_minor bigint, currency text)
    returns table (part text, line smallint, account_id bigint, amount_minor bigint, reservation_status text)
    language sql stable
begin atomic
    select * from tekil.charge_posting('account', collection, payer, refunded_minor, refunded_minor, currency);
end;
revoke all on function tekil.reversal_posting from public;
grant execute on function tekil.reversal_posting to tekil_engine;
