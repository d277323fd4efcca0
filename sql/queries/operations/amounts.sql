-- The requested amount of each payment, transfer or withdrawal, and its merchant's API version.
-- parameters: id[]
select o.amount_minor, o.currency, (select m.api_version from tekil.merchant m where m.merchant_id = o.merchant_id)
  from unnest(:id::uuid[]) with ordinality i (id)
  left join lateral (
       select p.merchant_id, p.amount_minor, p.currency from tekil.payment p where p.operation_id = i.id
       union all
       select t.merchant_id, t.amount_minor, t.currency from tekil.merchant_transfer t where t.transfer_id = i.id
       union all
       select w.merchant_id, w.amount_minor, w.currency from tekil.withdrawal w where w.withdrawal_id = i.id
       limit 1) o on true
 order by i.ordinality
