-- needs: corrections/add_correction corrections/moved_minor corrections/credited_minor payments/announce_payment refunds/refund_json
-- Brings the corrections of a payment and its refunds, and its invoice, in line with the ledger, and notifies the merchant.
create or replace function tekil.correct_payment(id uuid, corrected_by text, announces boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = id and p.completed_at is not null for no key update);
    moved bigint := tekil.moved_minor(id);
    refund tekil.refund;
    change tekil.change_row;
begin
    if paid.operation_id is null then
        return;
    elsif paid.status = 'Failed' then
        -- It can have no refund or dispute that the merchant sees, so those lower its amount.
        select least(coalesce(moved, 0), tekil.credited_minor(paid) + coalesce(sum(e.amount_minor), 0)) into moved
          from tekil.case_booking b join tekil.ledger_entry e using (transaction_id) where b.operation_id = id and e.account_id = paid.collection_account_id;
    end if;
    if tekil.add_correction(id, paid.status, coalesce(paid.captured_minor, paid.amount_minor) + tekil.resolved_excess(id), moved, paid.currency, corrected_by) then
        if moved > 0 then
            insert into tekil.business_identity values (paid.merchant_id, paid.invoice_id, paid.payment_type, id)
            on conflict on constraint business_identity_pkey do update set operation_id = id; -- a later payment's failure must not free it
        else
            delete from tekil.business_identity b where b.merchant_id = paid.merchant_id and b.invoice_id = paid.invoice_id collate "C"
               and b.payment_type = paid.payment_type collate "C" and b.operation_id = id;
            insert into tekil.business_identity
            select o.merchant_id, o.invoice_id, o.payment_type, o.operation_id from tekil.payment o
             where (o.merchant_id, o.invoice_id, o.payment_type) = (paid.merchant_id, paid.invoice_id, paid.payment_type)
               and coalesce((tekil.current_correction(o.operation_id)).outcome, o.status) <> 'Failed' order by o.completed_at limit 1
            on conflict do nothing;
        end if;
        perform tekil.announce_payment(id, 'Corrected', clock_timestamp()) where announces;
    end if;
    for refund in select * from tekil.refund f where f.operation_id = id and f.completed_at is not null and f.charge_reference is null
                   order by f.created_at loop
        continue when not tekil.add_correction(refund.refund_id, refund.status, refund.amount_minor, tekil.moved_minor(refund.refund_id),
            refund.currency, corrected_by, booked_refund => (
                select f.refund_id from tekil.case_booking b join tekil.refund f using (refund_id)
                 where b.operation_id = id and b.movement = 'late refund ' || refund.refund_id and f.reversed_at is null order by b.sequence limit 1));
        continue when not announces;
        update tekil.payment p set message_sequence = p.message_sequence + 1 where p.operation_id = id
        returning 'Refund', id, 'Corrected', p.message_sequence, tekil.with_correction(tekil.refund_json(refund), refund.refund_id)
             into change.subject, change.owner_id, change.message, change.sequence, change.body;
        perform tekil.record_changes(array[change], null, clock_timestamp());
    end loop;
end
$$;
revoke all on function tekil.correct_payment from public;
