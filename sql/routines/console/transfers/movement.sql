-- needs: console/people/reads_customers
-- Merchants' transfers and withdrawals, by (created_at, movement_id) within one kind. Beside the four states, a withdrawal's status
-- can be AwaitingApproval or Returned. The destination is masked, and the description hidden, for roles that may not read customer data.
create view console.movement as
select x.kind, x.movement_id, x.status, x.merchant_id, m.name as merchant, x.idempotency_key, x.reference, x.amount_minor, x.currency,
       c.exponent, x.account_id, x.to_account_id, v.name as provider, x.provider_reference,
       case when (select console.reads_customers()) then x.destination else '•••' || right(x.destination, 2) end as destination,
       case when (select console.reads_customers()) then x.description end as description,
       x.approval, x.failure_code, x.unknown_reason, x.return_code, v.can_inquiry as can_ask, x.created_at,
       (extract(epoch from x.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from x.completed_at) * 1000000)::bigint as completed_us,
       (extract(epoch from x.returned_at) * 1000000)::bigint as returned_us
  from (select 'withdrawal' as kind, w.withdrawal_id as movement_id,
               case when w.approval = 'pending' then 'AwaitingApproval'
                    when w.status = 'Completed' and w.returned_at is not null then 'Returned' else w.status end as status,
               w.merchant_id, w.idempotency_key, w.reference, w.amount_minor, w.currency, w.account_id, null::bigint as to_account_id,
               w.provider_id, w.provider_reference, w.destination, w.description, w.approval,
               coalesce(w.decline_code, w.failure_code) as failure_code, w.unknown_reason, w.return_code,
               w.created_at, w.completed_at, w.returned_at
          from tekil.withdrawal w
        union all
        select 'transfer', t.transfer_id, t.status, t.merchant_id, t.idempotency_key, t.reference, t.amount_minor, t.currency,
               t.from_account_id, t.to_account_id, null::bigint, null::text, null::text, t.description, null::text,
               case t.status when 'Failed' then 'insufficient_funds' end, null::text, null::text,
               t.created_at, t.created_at, null::timestamptz
          from tekil.merchant_transfer t) x
  join tekil.merchant m on m.merchant_id = x.merchant_id
  join tekil.currency c on c.code = x.currency
  left join tekil.provider v on v.provider_id = x.provider_id;
grant select on console.movement to tekil_support, tekil_auditor, tekil_admin;
