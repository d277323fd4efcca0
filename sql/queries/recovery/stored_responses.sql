-- The attempts of a payment or refund, each with its stored response and whether its status is a definite refusal.
select a.state, a.http_status, a.answer_body,
       coalesce(a.http_status = any (v.definite_refusals)
                and not tekil.of_earlier_account(a.provider_version, a.started_at, v.account_version, v.switched_until), false)
  from (select x.attempt, x.provider_id, x.state, x.http_status, x.answer_body, x.provider_version, x.started_at
          from tekil.provider_attempt x where x.operation_id = $1
        union all
        select x.attempt, r.provider_id, x.state, x.http_status, x.answer_body, x.provider_version, x.started_at
          from tekil.refund_attempt x join tekil.refund r on r.refund_id = x.refund_id where x.refund_id = $1) a
  join tekil.provider v on v.provider_id = a.provider_id
 order by a.attempt
