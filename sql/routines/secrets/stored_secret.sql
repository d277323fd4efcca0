-- needs: secrets/secret_key_id setup/credentials_of setup/setup_rule
-- Every value that the secrets key protects, whether or not it is encrypted yet. tekil.replace_secret writes the same places.
-- `name` is the provider's, merchant's or channel's. is_needed: something fails while it cannot be decrypted.
create or replace view tekil.stored_secret as
select s.*, tekil.secret_key_id(s.value) as key_id
  from (select 'provider' as kind, v.name, null::uuid as operation_id, c.value, true as is_needed
          from tekil.provider_credential c join tekil.provider v on v.provider_id = c.provider_id where c.name <> 'ca'
        union all
        select 'provider', v.name, null, x.value, x.is_needed
          from tekil.provider_secret e join tekil.provider v on v.provider_id = e.provider_id
         cross join lateral (values (e.events_secret, true), (e.old_secret, false)) x (value, is_needed)
        union all
        select 'webhook', m.name, null, w.secret, w.expires_at is null
          from tekil.webhook_secret w join tekil.merchant m on m.merchant_id = w.merchant_id
        union all
        select 'channel', n.name, null, n.secret, true from tekil.notification_channel n
        union all
        select 'request', r.object_id, null, x.value, false
          from tekil.request_secret q join tekil.action_request r on r.request_id = q.request_id
         cross join lateral tekil.setup_rule(r.kind, r.evidence ->> 'change') u
         cross join lateral (select q.secret where u.secret in ('event_secret', 'webhook_secret', 'channel_secret')
                             union all
                             select c.value from tekil.credentials_of(q.secret) c where u.secret = 'credentials' and c.name <> 'ca') x (value)
        union all
        select 'token', null, r.operation_id, convert_to(x.value, 'UTF8'), true
          from tekil.idempotency_record r cross join lateral (values (r.payment_method), (r.buyer)) x (value)
         where r.status in ('Processing', 'Unknown') and coalesce(r.payment_method, r.buyer) is not null
        union all
        select 'token', null, g.payment_id, convert_to(g.saved_method, 'UTF8'), false
          from tekil.staged_payment g where g.saved_method is not null) s
 where s.value is not null;
