-- Lets the merchants of the history request refunds themselves.
select count(tekil.allow_refunds(m.name, true, 'demo')) from tekil.merchant m where m.merchant_id in (select p.merchant_id from plan p)
