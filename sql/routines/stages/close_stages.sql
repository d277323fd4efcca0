-- Gives a staged payment its final status. The caller holds the payment, and posts the effect. `code` is a decline code if
-- is_declined, and otherwise a failure code. If a charge may still appear, the provider is asked a few more times.
create or replace function tekil.close_stages(paid tekil.payment, becomes text, charged_minor bigint, code text, is_declined boolean,
    moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.payment p
       set status = case becomes when 'Completed' then becomes else 'Failed' end, completed_at = moment,
           captured_minor = case becomes when 'Completed' then nullif(charged_minor, p.amount_minor) end,
           charged_back_minor = least(p.charged_back_minor, charged_minor),
           decline_code = case when is_declined then code end, failure_code = case when not is_declined then code end
     where p.operation_id = paid.operation_id;
    update tekil.staged_payment s
       set reached = becomes, doubt = null, redirect_url = null, warn_at = null, overdue_at = null, is_prompted = false, inquiries = 1,
           saved_method = case becomes when 'Completed' then s.saved_method end,
           inquiry_at = case when becomes <> 'Completed' and v.can_inquiry and v.kind <> 'internal'
                                  and (s.page_expires_at is not null or code in ('not_charged', 'not_sent'))
                             then moment + interval '10 seconds' end
      from tekil.provider v
     where s.payment_id = paid.operation_id and v.provider_id = s.provider_id;
    delete from tekil.business_identity b
     where becomes <> 'Completed' and b.merchant_id = paid.merchant_id and b.invoice_id = paid.invoice_id
       and b.payment_type = paid.payment_type and b.operation_id = paid.operation_id;
end
$$;
revoke all on function tekil.close_stages from public;
grant execute on function tekil.close_stages to tekil_engine;
