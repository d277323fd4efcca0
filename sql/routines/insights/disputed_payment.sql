-- The payments that count toward the dispute rate, once for each dispute. Inquiries and disputes of extra charges do not.
create or replace view tekil.disputed_payment as
select d.operation_id from tekil.dispute d where d.status <> 'voided' and not d.is_inquiry and d.merchant_id is not null;
