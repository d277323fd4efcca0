-- needs: refunds/may_leave_debt debts/advance debts/note_debt_causes posting/post
-- Reserves a refund that its account could not cover, if it may leave a debt. The account then owes the rest.
-- It runs as the owner, because an engine cannot change a debt.
create or replace function tekil.reserve_netted(refund uuid, payment uuid, amount_minor bigint, moment timestamptz) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = payment);
begin
    if not tekil.may_leave_debt(refund, payment) or amount_minor > greatest(paid.amount_minor, paid.captured_minor) then
        return false;
    end if;
    perform from tekil.account a where a.account_id = paid.collection_account_id and a.posting_mode <> 'plain' for update;
    perform tekil.note_debt_causes(
        tekil.advance(paid.collection_account_id, amount_minor, moment, 'refund ' || refund, payment, true),
        array[tekil.debt_movement_of(paid.collection_account_id, refund, -amount_minor),
              tekil.debt_movement_of(paid.collection_account_id, payment, -amount_minor)]);
    if tekil.post(array[row (refund, 'reversal', payment, null, null)::tekil.transaction_row],
                  array[row (refund, 'reservation', null, paid.collection_account_id, -amount_minor, paid.currency, 'Active')::tekil.effect_row],
                  moment, true) <> '{}' then
        raise exception 'account % changed meanwhile', paid.collection_account_id using errcode = '40001';
    end if;
    return true;
end
$$;
revoke all on function tekil.reserve_netted from public;
grant execute on function tekil.reserve_netted to tekil_engine;
