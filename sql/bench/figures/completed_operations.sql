-- The Completed payments, refunds and transfers.
select (select count(*) from tekil.payment p where p.status = 'Completed'), (select count(*) from tekil.refund f where f.status = 'Completed'),
       (select count(*) from tekil.merchant_transfer t where t.status = 'Completed')
