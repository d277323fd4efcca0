-- needs: cost/extra_charges
-- Keeps a payment's resolved cases listed while an extra charge of theirs is not refunded.
create or replace function tekil.review_refunds_due(payment uuid) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case c set is_refund_due = not c.is_refund_due
     where c.operation_id = payment and c.state = 'resolved' and c.kind in ('duplicate_charge', 'late_capture')
       and c.is_refund_due <> exists (select from tekil.payment p, tekil.extra_charges(p) x
                                       where p.operation_id = payment and x.case_id = c.case_id and x.status in ('due', 'refunding', 'refund_unknown'));
end
$$;
revoke all on function tekil.review_refunds_due(uuid) from public;

-- Earlier releases dropped such a case from every list once its charge was posted.
select tekil.review_refunds_due(b.operation_id)
  from (select distinct x.operation_id from tekil.case_booking x where x.movement ~ '^(duplicate_charge|late_capture) ') b;
