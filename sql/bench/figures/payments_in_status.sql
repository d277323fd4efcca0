-- The payments with the status $1, oldest first: the id, the merchant, and the path of a checkout's page.
select p.operation_id::text, p.merchant_id, coalesce(substring(s.redirect_url from '^https?://[^/]+(/.*)'), '')
  from tekil.payment p left join tekil.staged_payment s on s.payment_id = p.operation_id
 where p.stage = $1 or p.stage is null and $1 = 'Completed' and p.status = $1
 order by p.created_at
