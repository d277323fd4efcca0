-- needs: console/people/reads_customers desk/undelivered_message
-- The first 16,000 characters of each undelivered message, and a webhook's destination.
-- The URL's credentials, query and fragment are left out, because they can hold a token.
create view console.message_content as
select u.stage, u.message_id, u.operation_id,
       case when console.reads_customers() then substr(u.body, 1, 16000) end as payload,
       octet_length(u.body) as payload_bytes,
       (select regexp_replace(substring(e.url from '^[^?#]*'), '^(https?://)[^/]*@', '\1')
          from tekil.payment p join tekil.webhook_endpoint e on e.merchant_id = p.merchant_id
         where u.stage = 'webhook' and p.operation_id = u.operation_id) as endpoint
  from tekil.undelivered_message u;
grant select on console.message_content to tekil_support, tekil_auditor, tekil_admin;
