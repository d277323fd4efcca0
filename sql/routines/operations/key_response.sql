-- needs: payments/payment_text
-- A key's record with the response that it replays, whether the body is stored or derived.
-- A checkout's 202 is not final: its status and body follow the payment.
-- on_repeat is what the same request gets now; a duplicate finds the first one in flight.
create or replace view tekil.key_response as
select r.merchant_id, r.idempotency_key, r.operation_id, r.provider_id, r.hash_version, r.request_hash, r.status, r.lease_holder,
       r.lease_epoch, r.locked_until, r.created_at, r.expires_at, r.shrunk_at,
       case when r.response_status = 202
            then (select case when p.stage in ('Authorized', 'Completed') then 201 when p.status = 'Failed' then 402 else 202 end::smallint
                    from tekil.payment p where p.operation_id = r.operation_id)
            else r.response_status end as response_status,
       case when r.response_status is not null
            then coalesce(r.response_body,
                          (select t.response from tekil.payment_text t where t.operation_id = coalesce(r.payment_id, r.operation_id)))
       end as response_body, r.account_id,
       case when r.shrunk_at is not null or r.response_status is not null and r.expires_at < statement_timestamp() then 'expired'
            when r.response_status is not null then 'replay' else 'duplicate' end as on_repeat, r.kind
  from tekil.idempotency_record r;
grant select on tekil.key_response to tekil_engine;
