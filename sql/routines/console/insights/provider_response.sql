-- needs: console/version insights/provider_response
-- For the filter latency:.
create view console.provider_response as
select r.operation_id, r.attempt, (extract(epoch from r.ended_at) * 1000000)::bigint as ended_us, r.ms, r.is_slow
  from tekil.provider_response r;
grant select on console.provider_response to tekil_support, tekil_auditor, tekil_admin;
