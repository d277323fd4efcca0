-- The caller's setup request that was sent back: its entry as in setup.entries, if it has one; its noun, kind and change; and the values
-- of its form. Secrets are not kept, and neither is a chat webhook's path.
select coalesce(e.id, a.account_id::text) as id,
       coalesce(e.settings, jsonb_build_object('owner', a.owner_name, 'currency', a.currency))::text as settings, r.request_id::text,
       n.noun, r.kind, coalesce(r.evidence ->> 'change', case r.kind when 'fund_account' then 'fund' else 'set' end) as change,
       (r.evidence - case when r.evidence ->> 'channelKind' <> 'email' then 'channelUrl' else '' end
        || jsonb_build_object('reason', r.reason, 'value', r.amount_minor, 'objection', (
               select max(concat(d.decided_by, ': “', d.reason, '”')) from console.action_decision d
                where d.request_id = r.request_id and d.decision = 'send_back'))
        || jsonb_strip_nulls(jsonb_build_object('name', r.object_id, 'login', r.object_id, 'existingLogin', r.object_id, 'merchant', r.object_id,
               'limitCurrency', r.currency, 'amount', round(r.amount_minor / 10::numeric ^ r.exponent, r.exponent)::text,
               'removeApiSecret', r.evidence -> 'apiSecret' = 'null', 'removeClientCertificate', r.evidence -> 'clientCertificate' = 'null',
               'removeCa', r.evidence -> 'ca' = 'null', 'removeProxyLogin', r.evidence -> 'proxyLogin' = 'null')))::text as draft
  from console.action_request r
 cross join lateral (select split_part(r.kind, '_', 2) as noun) n
  left join lateral (select x.id, x.settings from console.setup_entries(n.noun) x
                      where r.object_id in (x.id, x.settings ->> 'operatorId', x.id || '.' || r.currency) order by length(x.id) desc limit 1) e on true
  left join console.account a on a.account_id = case n.noun when 'account' then r.object_id::bigint end
 where r.request_id = :request_id::uuid and r.is_mine and r.is_returned
