-- needs: payments/payment_text compact/provider_attempt
-- The attempts with their request bodies, whether those are stored or derived.
create or replace view tekil.attempt_request as
select a.operation_id, a.attempt, a.state, a.started_at, a.send_before, a.provider_version,
       coalesce(a.request_body, (select t.charge from tekil.payment_text t where t.operation_id = a.operation_id)) as request_body,
       a.why
  from tekil.provider_attempt a;
grant select on tekil.attempt_request to tekil_engine;
