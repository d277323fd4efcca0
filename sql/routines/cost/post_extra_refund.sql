-- needs: cost/review_refunds_due ledger/post_transfer ledger/system_account
-- Posts the Completed refund of an extra charge, from suspense to clearing. The caller holds the payment and the refund.
create or replace function tekil.post_extra_refund(id uuid, posted_by text) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    refund tekil.refund;
begin
    select * into strict refund from tekil.refund r where r.refund_id = id and r.status = 'Completed' and r.charge_reference is not null;
    if tekil.post_transfer(id, 'adjustment', refund.account_id, tekil.system_account('clearing', refund.currency, refund.provider_id),
                           refund.amount_minor, posted_by, refund.operation_id) <> 'done' then
        raise exception 'the refund of an extra charge cannot be posted' using errcode = 'P0001';
    end if;
    insert into tekil.case_booking (provider_id, movement, sequence, case_id, request_id, transaction_id, kind, operation_id,
        refund_id, reference, amount_minor, currency)
    select refund.provider_id, 'extra refund ' || id, 1, q.object_id::bigint, q.request_id, id, 'adjustment', refund.operation_id,
           id, refund.provider_reference, -refund.amount_minor, refund.currency
      from tekil.action_request q where q.refund_id = id;
    perform tekil.review_refunds_due(refund.operation_id);
end
$$;
revoke all on function tekil.post_extra_refund(uuid, text) from public;
grant execute on function tekil.post_extra_refund(uuid, text) to tekil_engine;
