-- needs: corrections/credited_minor
-- What a payment's account still has of it: its credit, less refunds and the differences that were booked against it.
-- No case holds or debits more than that. Disputes are not deducted, because they may be won.
create or replace function tekil.left_minor(paid tekil.payment) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return greatest(0, tekil.credited_minor(paid) - paid.refunded_minor + (
        select coalesce(sum(e.amount_minor), 0)
          from tekil.case_booking b
          join tekil.ledger_entry e on e.transaction_id = b.transaction_id and e.account_id = paid.collection_account_id
         where b.operation_id = paid.operation_id and b.kind = 'adjustment'));
end
$$;
revoke all on function tekil.left_minor from public;
