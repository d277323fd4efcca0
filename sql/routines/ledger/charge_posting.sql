-- needs: ledger/account_row
-- What a captured charge posts: the payer is debited, the merchant's collection account is credited, and the reservation is
-- finalized. Money for a collection account that was closed meanwhile goes to suspense. The payer of a token payment is its
-- provider's clearing account, on which nothing is reserved. Parts are 'entry' (signed: credits positive) and 'reservation'.
-- It has no SET clause, so that statements inline it, and no VALUES list, which would be compiled again for every payment.
create or replace function tekil.charge_posting(source text, payer bigint, collection bigint, reserved_minor bigint, charged_minor bigint,
    currency text)
    returns table (part text, line smallint, account_id bigint, amount_minor bigint, reservation_status text)
    language sql stable
begin atomic
    select 'entry'::text, 1::smallint, payer, -charged_minor, null::text
     union all
    select 'entry', 2::smallint, coalesce((select c.account_id from tekil.account_row(collection) c where c.status = 'open'),
               (select s.account_id from tekil.account s
                 where s.kind = 'system' and s.purpose = 'suspense' and s.currency = charge_posting.currency)), charged_minor, null
     union all
    select 'reservation', null, payer, reserved_minor, 'Finalized' where source = 'account';
end;
revoke all on function tekil.charge_posting from public;
grant execute on function tekil.charge_posting to tekil_engine;
