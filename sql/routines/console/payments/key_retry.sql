-- needs: console/version
-- The repeated requests among console.key_event, for the filter retried:.
create view console.key_retry as
select k.merchant_id, k.idempotency_key, (extract(epoch from k.at) * 1000000)::bigint as at_us
  from tekil.key_event k where k.kind in ('duplicate', 'replay', 'mismatch');
grant select on console.key_retry to tekil_support, tekil_auditor, tekil_admin;
