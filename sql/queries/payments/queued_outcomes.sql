-- The queued payments among $1 that are no longer Processing, with the stored response and the provider's outcome.
select i.operation_id, r.response_status, r.response_body,
       case when p.status = 'Completed' and p.captured_minor is null then 'captured' when p.decline_code is not null then 'declined'
            when p.failure_code = 'provider_refused' then 'refused' end,
       p.provider_reference, p.decline_code
  from unnest($1::uuid[]) as i (operation_id)
 cross join lateral (select x.response_status, x.response_body from tekil.key_response x
                      where x.operation_id = i.operation_id and x.status <> 'Processing' offset 0) r
 cross join lateral (select * from tekil.payment x where x.operation_id = i.operation_id offset 0) p
