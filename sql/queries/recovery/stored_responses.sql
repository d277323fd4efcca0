-- The attempts of an operation, each with its stored response and whether its status is a definite refusal.
select a.state, a.http_status, a.answer_body,
       coalesce(a.http_status = any (v.definite_refusals)
                and not tekil.of_earlier_account(a.provider_version, a.started_at, v.account_version, v.switched_until), false)
  from tekil.stored_attempt a
  join tekil.provider v on v.provider_id = a.provider_id
 where a.operation_id = $1 order by a.attempt
