-- needs: settlement/consequences/offset_refund_lines
-- Whether a matched line completes an Unknown refund. It does not if the refund may still fail, or has come back.
-- Stripe lists pending refunds, so its lines never do. At a provider without inquiries, a line is all the evidence
-- that may come, so there it also ends a pending refund.
create or replace function tekil.line_proves_refund(l tekil.settlement_line) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return not exists (
               select from tekil.provider v
                where v.provider_id = l.provider_id
                  and (v.kind = 'stripe' or v.can_inquiry and exists (
                           select from tekil.provider_report r where r.operation_id = l.refund_id and r.code = 'pending')))
       and not exists (
               select from tekil.settlement_line x
                where x.payment_id = l.payment_id and x.kind = 'refund_reversal' and x.is_booked
                  and x.amount_minor = -l.amount_minor and coalesce(x.refund_id, l.refund_id) = l.refund_id
                  and x.line_id not in (select o.line_id from tekil.offset_refund_lines(l.payment_id, l.file_id) o));
end
$$;
revoke all on function tekil.line_proves_refund from public;
grant execute on function tekil.line_proves_refund to tekil_engine;
