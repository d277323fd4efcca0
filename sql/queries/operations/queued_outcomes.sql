-- The queued operations among $1 that are no longer Processing, with the stored response and the provider's outcome.
-- The client of an Unknown checkout goes on waiting for its page.
select i.operation_id, r.response_status, r.response_body,
       case when o.status = 'Completed' and o.kind not in ('authorization', 'checkout')
                 and not exists (select from tekil.payment p where p.operation_id = i.operation_id and p.captured_minor is not null offset 0)
            then 'captured' when o.decline_code is not null then 'declined' when o.failure_code = 'provider_refused' then 'refused' end,
       o.provider_reference, o.decline_code
  from unnest($1::uuid[]) as i (operation_id)
 cross join lateral (select x.response_status, x.response_body from tekil.key_response x
                      where x.operation_id = i.operation_id and x.status <> 'Processing' offset 0) r
 cross join lateral (select * from tekil.operation x where x.operation_id = i.operation_id limit 1) o
 where case when o.kind = 'checkout' and o.status = 'Unknown' then not tekil.lacks_page(i.operation_id) else true end
