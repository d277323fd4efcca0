-- needs: console/version
-- Refused requests of the last seven days that had a key. The merchant is null for one that was not authenticated.
create view console.refused_request as
select r.idempotency_key, m.name as merchant, r.cause, r.http_status, r.detail, r.times,
       (extract(epoch from r.at) * 1000000)::bigint as at_us
  from tekil.refused_request r left join tekil.merchant m on m.merchant_id = r.merchant_id;
grant select on console.refused_request to tekil_support, tekil_auditor, tekil_admin;
