-- The checkouts that await their customers, and those of them that are due for an inquiry.
select count(*), count(*) filter (where s.inquiry_at <= now()) from tekil.staged_payment s where s.reached = 'AwaitingCustomer'
