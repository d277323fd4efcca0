-- The stored return URL of a checkout; none after an erasure. The page's own token ($2) prompts an inquiry, at most every three seconds.
with prompted as (
    update tekil.staged_payment s set returned_at = clock_timestamp()
     where s.payment_id = $1 and s.reached <> 'Completed' and (s.returned_at > clock_timestamp() - interval '3 seconds') is not true
       and exists (select from tekil.payment_step o where o.operation_id = $1 and o.kind = 'checkout' and o.provider_reference = $2)
    returning s.payment_id)
select s.return_url, (select tekil.prompt_inquiry(p.payment_id)::text from prompted p)
  from tekil.staged_payment s
 where s.payment_id = $1 and s.return_url <> ''
