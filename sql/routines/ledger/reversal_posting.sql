-- needs: ledger/account_row
-- What a Completed refund posts: the collection account is debited from its reservation, and the payer is credited. A closed payer's money
-- goes to suspense (null until that account exists). It has no SET clause, so that statements inline it.
create or replace function tekil.reversal_posting(collection bigint, payer bigint, refunded_minor bigint, currency text)
    returns table (part text, line smallint, account_id bigint, amount_minor bigint, reservation_status text)
    language sql stable
begin atomic
    select 'entry'::text, 1::smallint, collection, -refunded_minor, null::text
     union all
    select 'entry', 2::smallint, coalesce((select c.account_id from tekil.account_row(payer) c where c.status = 'open'),
               (select s.account_id from tekil.account s
                 where s.kind = 'system' and s.purpose = 'suspense' and s.currency = reversal_posting.currency)), refunded_minor, null
     union all
    select 'reservation', null, collection, refunded_minor, 'Finalized';
end;
revoke all on function tekil.reversal_posting from public;
grant execute on function tekil.reversal_posting to tekil_engine;
