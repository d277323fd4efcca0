-- needs: ledger/account_row
-- What a captured charge posts: the payer is debited, the merchant's collection account is credited, and the reservation is
-- finalized. Money for a collection account that was closed meanwhile goes to suspense. The payer of a token payment is its
-- provider's clearing account, on which nothing is reserved. Parts are 'entry' (signed: credits positive) and 'reservation'.
-- It has no SET clause, so that statements inline it.
create or replace function tekil.charge_posting(source text, payer bigint, collection bigint, reserved_minor bigint, charged_minor bigint,
    currency text)
    returns table (part text, line smallint, account_id bigint, amount_minor bigint, reservation_status text)
    language sql stable
begin atomic
    select e.* from (values
        ('entry', 1::smallint, payer, -charged_minor, null),
        ('entry', 2::smallint,
         coalesce((select c.account_id from tekil.account_row(collection) c where c.status = 'open'),
                  (select s.account_id from tekil.account s
                    where s.kind = 'system' and s.purpose = 'suspense' and s.currency = charge_posting.currency)), charged_minor, null),
        ('reservation', null, payer, reserved_minor, 'Finalized')) as e (part, line, account_id, amount_minor, reservation_status)
     where e.part = 'entry' or source = 'account';
end;
revoke all on function tekil.charge_posting from public;
grant execute on function tekil.charge_posting to tekil_engine;
