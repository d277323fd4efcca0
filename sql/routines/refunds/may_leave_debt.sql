-- needs: refunds/is_netted
-- Whether a refund goes ahead although its account cannot cover it, which then owes the rest. That is so if the provider
-- nets it from the merchant's next payout, or if it is a reversal that operators have approved.
create or replace function tekil.may_leave_debt(refund uuid, payment uuid) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return tekil.is_netted(payment) or exists (
        select from tekil.action_request q
          join tekil.payment p on p.operation_id = q.operation_id
          join tekil.account a on a.account_id = p.collection_account_id
         where q.refund_id = refund and q.operation_id = payment and q.kind = 'reverse_payment'
           and q.state in ('approved', 'executing', 'unknown') and a.status = 'open');
end
$$;
revoke all on function tekil.may_leave_debt from public;
grant execute on function tekil.may_leave_debt to tekil_engine;
