-- What callers who may not read customer data see of a response. It is a list of the members to show, so that a new
-- member stays hidden until somebody has decided that it holds no personal data.

-- A merchant's response as the caller may see it.
create function console.shown_response(body text) returns text
    language plpgsql stable strict security definer
    set search_path = pg_catalog
as $$
declare
    shown constant text[] := '{
        operationId, refundId, transferId, withdrawalId, accountId, fromAccountId, toAccountId, creditAccountId,
        status, invoiceId, reference, paymentType, provider, providerReference, authorizationCode, redirectUrl,
        amount, currency, captured, chargedAmount, instalments, surcharge, awaitingApproval, retry,
        declineCode, lastDeclineCode, failureCode, returnCode, cancellationReason, pendingReason,
        createdAt, completedAt, reversedAt, returnedAt, authorizedUntil, expiresAt,
        available, reserved, held, owed, withdrawable, purpose, isCollection}';
begin
    if console.reads_customers() then
        return body;
    end if;
    return tekil.with_members(tekil.only_members(body, shown), concat(
        ',"customerId":' || to_json('•••' || right(body::json ->> 'customerId', 2)),
        ',"providerError":' || tekil.only_members(body::json ->> 'providerError', '{code,parameter,requestId}')));
end
$$;
grant execute on function console.shown_response to tekil_support, tekil_auditor, tekil_admin;
