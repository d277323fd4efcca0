-- needs: withdrawals/uses_reference operations/request_row operations/operation operations/lock_payments accounts/account_problem payments/collection_account refunds/refund_refusal stages/step_refusal
-- Locks a batch's records and payments, and checks its claims other than new payments, if they are the caller's and not yet accepted.
-- An operator's refund or step comes here only when it is written again after lost commits.
create or replace function tekil.check_requests(operation_ids uuid[], lease_epochs bigint[]) returns tekil.request_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.idempotency_record r where r.operation_id = any (operation_ids) order by r.merchant_id, r.idempotency_key for no key update;
    perform tekil.lock_payments(operation_ids);
    -- The daily limit needs a merchant's withdrawals to be accepted by one batch at a time.
    perform pg_advisory_xact_lock('tekil.withdrawal'::regclass::oid::int, g.merchant_id::int),
            case when g.needs_default then tekil.collection_account(g.merchant_id, g.currency) end
       from (select r.merchant_id, r.currency, bool_or(r.account_id is null) as needs_default from tekil.idempotency_record r
              where r.operation_id = any (operation_ids) and r.kind = 'withdrawal' group by 1, 2 order by 1, 2) g;
    return array(
        select row (r.operation_id, r.kind, r.payment_id, k.key, case when k.key is null then 'restore' else 'merchant ' || r.merchant_id end,
                    k.account_id, r.amount_minor, r.currency, r.description, r.metadata, case
                        when r.kind = 'withdrawal' then coalesce(tekil.account_problem(r.merchant_id, k.account_id, r.currency),
                                                                 case when k.first_id is not null then 'duplicate' end)
                        when p.operation_id is null then 'no_payment'
                        when r.kind <> 'refund' then tekil.step_refusal(p, r.kind, r.amount_minor)
                        -- The refund of an extra charge, whose posting needs its approval.
                        when p.collection_account_id <> r.account_id then 'request_lost'
                        else tekil.refund_refusal(p, r.amount_minor, k.key is not null) end, k.first_id)::tekil.request_row
          from unnest(operation_ids, lease_epochs) with ordinality i (id, epoch, arrival)
          join tekil.idempotency_record r on r.operation_id = i.id and r.lease_epoch = i.epoch
          left join tekil.payment p on p.operation_id = r.payment_id
          cross join lateral (
               select nullif(r.idempotency_key, tekil.internal_key(r.operation_id)) as key,
                      coalesce(r.account_id, p.collection_account_id,
                               (select a.account_id from tekil.account a where a.collection_of = r.merchant_id and a.currency = r.currency)) as account_id,
                      (select w.withdrawal_id from (select * from tekil.withdrawal x where r.kind = 'withdrawal' and x.reference = r.invoice_id offset 0) w
                        where w.merchant_id = r.merchant_id and tekil.uses_reference(w) order by w.created_at desc limit 1) as first_id offset 0) k
         where r.kind not in ('payment', 'authorization', 'checkout')
           and (select true from tekil.operation o where o.operation_id = i.id limit 1) is null
         order by i.arrival);
end
$$;
revoke all on function tekil.check_requests from public;
grant execute on function tekil.check_requests to tekil_engine;
