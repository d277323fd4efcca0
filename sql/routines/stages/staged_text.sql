-- needs: payments/payment_json
-- A staged payment as its merchant sees it. The saved method comes last and is still encrypted; the engine replaces it by
-- paymentMethod when it sends the text. Statements over a batch inline it.
create or replace function tekil.staged_text(id uuid, with_method boolean) returns table (body text)
    language sql stable
begin atomic
    select left(tekil.payment_json(id, p.stage, p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency, c.exponent,
                p.provider_reference, p.decline_code, case p.stage when 'Failed' then p.failure_code end, p.created_at,
                p.completed_at, p.metadata), -1)
       || concat(
           case s.reached when 'AwaitingCustomer' then
               ',"redirectUrl":' || to_json(s.redirect_url) || ',"expiresAt":"' || tekil.utc_text(s.page_expires_at) || '"' end,
           ',"authorizedUntil":"' || tekil.utc_text(s.authorized_until) || '"',
           case p.stage when 'Canceled' then
               ',"cancellationReason":"' || case p.failure_code when 'expired' then 'expired' when 'released' then 'provider'
                                                               else 'requested' end || '"' end,
           case when p.stage = 'Completed' and (s.is_manual or p.captured_minor is not null) then
               ',"chargedAmount":"' || tekil.amount_text(coalesce(p.captured_minor, p.amount_minor), c.exponent) || '"' end,
           case when p.stage = 'Completed' and with_method then ',"encryptedPaymentMethod":' || to_json(s.saved_method) end, '}')
      from tekil.payment p
      join tekil.staged_payment s on s.payment_id = p.operation_id
      join tekil.currency c on c.code = p.currency
     where p.operation_id = id;
end;
revoke all on function tekil.staged_text from public;
grant execute on function tekil.staged_text to tekil_engine;
