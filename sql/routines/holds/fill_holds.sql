-- needs: ledger/account_balance ledger/effect_row posting/transaction_row
-- Reserves what the cases of these accounts still lack, oldest case first, as far as the accounts have it.
create or replace function tekil.fill_holds(accounts bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    hold tekil.case_hold;
    piece tekil.effect_row;
begin
    for hold in select * from tekil.case_hold h where h.account_id = any (accounts) and h.held_minor < h.wanted_minor
                 order by h.account_id, h.case_id for no key update loop
        select gen_random_uuid(), 'reservation', null, b.account_id, -least(hold.wanted_minor - hold.held_minor, b.available_minor), b.currency, 'Active'
          into piece from tekil.account_balance b where b.account_id = hold.account_id;
        continue when piece.amount_minor >= 0;
        if tekil.post(array[row (piece.operation_id, 'hold', null, null, null)::tekil.transaction_row], array[piece], clock_timestamp(), true) <> '{}' then
            raise exception 'the balance of account % changed meanwhile', hold.account_id using errcode = '40001';
        end if;
        insert into tekil.case_reservation values (piece.operation_id, hold.case_id);
        update tekil.case_hold h set held_minor = h.held_minor - piece.amount_minor where (h.case_id, h.account_id) = (hold.case_id, hold.account_id);
    end loop;
end
$$;
revoke all on function tekil.fill_holds from public;
