-- The example of Start here for support: the payment "lost response" of sql/demo/history.sql, or else the latest one.
select coalesce((select p.operation_id from console.payment p where p.invoice_id = '45982' and p.merchant = 'bilet' limit 1),
                (select p.operation_id from console.payment p order by p.created_at desc limit 1))::text
