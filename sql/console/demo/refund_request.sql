-- The example of Start here for finance: a refund that this operator may approve, or else the latest one.
select r.request_id::text from console.action_request r where r.kind = 'reverse_payment' order by r.may_decide desc, r.created_at desc limit 1
