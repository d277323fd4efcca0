-- What the approver of a request about a withdrawal checks. No row for any other request.
select v.times_paid, v.first_paid_us, v.times_returned, v.available_minor, v.reserved_minor, v.threshold_minor, v.daily_limit_minor,
       v.daily_use_minor
  from console.action_request r cross join lateral console.withdrawal_review(r.withdrawal_id) v
 where r.request_id = :request_id::uuid
