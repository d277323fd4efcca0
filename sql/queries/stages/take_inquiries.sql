-- See tekil.take_inquiries.
select i.*, (s.reached = 'Authorized') is true as is_held, s.offers_instalments is true as offers_instalments
  from tekil.take_inquiries($1::bigint[]) i
  left join lateral (select * from tekil.staged_payment x where x.payment_id = i.operation_id offset 0) s on true
