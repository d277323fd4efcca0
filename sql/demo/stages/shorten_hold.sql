-- Lets an authorization expire in half an hour, unless another one expires soon already.
update tekil.staged_payment s
   set warn_at = now(), authorized_until = now() + interval '30 minutes', overdue_at = now() + interval '30 minutes'
 where s.payment_id = $1::uuid and s.reached = 'Authorized'
   and not exists (select from tekil.staged_payment o where o.warn_at <= now())
