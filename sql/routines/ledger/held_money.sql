-- Money that an open case puts in doubt is reserved, so that it cannot leave before the case is decided.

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

-- Has tekil.follow_hold look at these cases again at the commit.
create or replace function tekil.review_holds(case_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case c set state = c.state where c.case_id = any (case_ids) and c.state = 'open' and tekil.holds_money(c.kind);
end
$$;

-- Whether a case of this kind holds the money that it puts in doubt.
create or replace function tekil.holds_money(case_kind text) returns boolean
    language sql immutable parallel safe
    return case_kind in ('late_decline', 'amount_mismatch', 'corrected_line', 'capture_mismatch', 'capture_contradicted', 'cancellation_contradicted',
        'unexpected_refund', 'refund_contradicted', 'refund_mismatch', 'withdrawal_contradicted', 'withdrawal_mismatch', 'chargeback',
        'dispute_contradicted');
grant execute on function tekil.holds_money to tekil_engine;

-- A case's held money as credits, for tekil.debt_warning: its booking is paid from that first.
create or replace function tekil.held_entries(of_case bigint) returns tekil.effect_preview[]
    language sql stable
    return array(select row (null, 'entry', null, h.account_id, h.held_minor, null, null, null)::tekil.effect_preview
                   from tekil.case_hold h where h.case_id = of_case);
