-- needs: console/people/reads_customers console/payments/derived_body desk/undelivered_message messages/message_owner
-- The first 16,000 characters of each undelivered message, and a webhook's destination.
-- The URL's credentials, query and fragment are left out, because they can hold a token.
create view console.message_content as
select u.stage, u.message_id, u.operation_id,
       case when console.reads_customers() then substr(d.body, 1, 16000) end as payload,
       octet_length(d.body) as payload_bytes,
       (select regexp_replace(substring(e.url from '^[^?#]*'), '^(https?://)[^/]*@', '\1')
          from tekil.message_owner p join tekil.webhook_endpoint e on e.merchant_id = p.merchant_id
         where u.stage = 'webhook' and p.operation_id = u.operation_id) as endpoint
  from tekil.undelivered_message u
 cross join lateral (select coalesce(u.body, console.derived_body(u.operation_id,
                                case u.type when 'payment.requested' then 'requested' else 'response' end)) as body) d;
grant select on console.message_content to tekil_support, tekil_auditor, tekil_admin;
