-- Webhook secrets and card tokens are encrypted. The database has no key, so an engine encrypts the existing ones that are
-- still needed. This migration removes the other copies of card tokens.

alter table tekil.engine_instance add column secrets_keys text[];
comment on column tekil.engine_instance.secrets_keys is
    'The ids of the secrets keys that the engine holds, the current one first. Null for an earlier release.';

insert into tekil.alarm_kind values ('secrets_key', 'an engine''s secrets key is missing or wrong');

alter table tekil.webhook_secret
    drop constraint webhook_secret_secret_check,
    add constraint webhook_secret_length check (length(secret) between 24 and 152);
drop function if exists tekil.seal_event_secret(bigint, bytea, bytea);

comment on column tekil.idempotency_record.payment_method is
    'Encrypted (core/base/sealed_box.h) if the engine has a secrets key. It is removed when the payment ends.';
update tekil.idempotency_record set payment_method = null where payment_method is not null and completed_at is not null;

-- A JSON text with the strings of a payment method masked, at any depth.
create function tekil.mask_payment_method(body text) returns text
    language sql immutable strict parallel safe
    return regexp_replace(body, '("(?:token|customer|paymentMethod)"\s*:\s*)"(?:[^"\\]|\\.)*"', '\1"***"', 'g');
revoke all on function tekil.mask_payment_method(text) from public;
grant execute on function tekil.mask_payment_method(text) to tekil_engine;

-- Only the generic adapter stored tokens. A re-send builds the same bytes again from the payment's record.
with masked as (
    select a.operation_id, a.attempt, a.request_body::jsonb -> 'paymentMethod' as method
      from tekil.provider_attempt a join tekil.provider v on v.provider_id = a.provider_id and v.kind = 'generic'
     where a.request_body like '{"operationId":%,"paymentMethod":{%}}')
update tekil.provider_attempt a
   set request_body = tekil.mask_payment_method(a.request_body),
       answer_body = left(replace(replace(tekil.mask_payment_method(a.answer_body), (m.method -> 'token')::text, '"***"'),
                                  coalesce((m.method -> 'customer')::text, '"***"'), '"***"'), 65536)
  from masked m where a.operation_id = m.operation_id and a.attempt = m.attempt;
update tekil.refund_attempt set answer_body = left(tekil.mask_payment_method(answer_body), 65536)
 where answer_body <> tekil.mask_payment_method(answer_body);
update tekil.provider_event set body = tekil.mask_payment_method(body) where body <> tekil.mask_payment_method(body);

-- A case keeps a copy of the response or event that opened it.
update tekil.reconciliation_case set facts = jsonb_set(facts, '{answer}', to_jsonb(tekil.mask_payment_method(facts ->> 'answer')))
 where facts ->> 'answer' <> tekil.mask_payment_method(facts ->> 'answer');
alter table tekil.reconciliation_case_fact disable trigger append_only;
update tekil.reconciliation_case_fact set facts = jsonb_set(facts, '{answer}', to_jsonb(tekil.mask_payment_method(facts ->> 'answer')))
 where facts ->> 'answer' <> tekil.mask_payment_method(facts ->> 'answer');
alter table tekil.reconciliation_case_fact enable trigger append_only;
