-- Writes current_setting('test.payments') payments over the last 30 days, with only the rows that the console's filters read.
-- Each filter gets common values, rare ones (payment 777 and its neighbours) and old ones (the first tenth).
-- Run it as the superuser in a database without payments.
set session_replication_role = replica;
insert into tekil.merchant (merchant_id, name, api_key_hash, default_account_id, default_provider_id) overriding system value
select 100 + n, 'merchant' || n, sha256(int4send(n)), 1, 100 from generate_series(0, 22) n;
insert into tekil.provider (provider_id, name, base_url, can_idempotent, can_inquiry) overriding system value
select 100 + n, 'provider' || n, 'http://bank', true, true from generate_series(0, 2) n;

create temporary table draft as
select n, is_old, at, (lpad(to_hex((extract(epoch from at) * 1000)::bigint), 12, '0') || '7' || substr(md5(n::text), 14))::uuid as id,
       case when n = 777 then 121 when is_old and n % 2 = 0 then 120 else 100 + n % 20 end as merchant,
       case when n % 50 = 3 then 'Failed' else 'Completed' end as status, n % 101 = 5 as was_unknown, is_old and n % 7 = 0 as is_checkout,
       case when n = 778 then 2000 else 180 end * interval '1 ms' as latency
  from current_setting('test.payments') s (total), generate_series(1, s.total::int) n,
       lateral (select n <= s.total::int / 10, -- two payments share each time
                       date_trunc('day', now(), 'UTC') - interval '744 hours' + interval '720 hours' * (n / 2 * 2) / s.total::int) t (is_old, at);

insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id, provider_id, customer_id,
    payment_type, invoice_id, invoice_is_number, amount_minor, currency, status, stage, decline_code, refunded_minor, version,
    created_at, updated_at, completed_at)
select id, merchant, case when merchant = 120 then 'old_' || n else md5(n::text) end, case when n = 777 then 2001 else 1000 + n * 7 % 1000 * 2 end,
       1, case when n = 777 then 102 when is_old then 101 else 100 end,
       case when merchant = 120 then 'GUEST' when n % 5 = 0 then 'C-' || n % 3000 end, case n when 777 then 'gift' else 'sale' end,
       case merchant when 120 then 'OLD-' || n else (1000000 + n)::text end, false,
       case n when 779 then 9000000000000000000 else 1000 + n::bigint * 7919 % 49900 * 2 end,
       case when n = 777 then 'JPY' when is_old then 'USD' else 'TRY' end, status, case when is_checkout then status end,
       case when n = 803 then 'stolen_card' when status = 'Failed' then 'do_not_honor' end,
       case when n = 780 then 1000 + n * 7919 % 49900 * 2 when is_old and n % 10 = 4 then 100 else 0 end,
       case when was_unknown then 3 else 2 end, at, at, at + latency
  from draft;
insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, send_before, state, started_at, ended_at)
select id, 1, 100, 1, id, at, 'answered', at, at + latency from draft;
insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, at)
select id, 2, 'Processing', 'Unknown', 'provider_call', at from draft where was_unknown;
insert into tekil.staged_payment (payment_id, provider_id, is_manual, saves_method, return_url, reached, created_at)
select id, 100, false, false, 'https://shop.example', status, at from draft where is_checkout;
insert into tekil.key_event (merchant_id, idempotency_key, kind, at)
select merchant, md5(n::text), 'replay', at + interval '1 hour' from draft where n % 20 = 1;
insert into tekil.dispute (dispute_id, operation_id, provider_id, merchant_id, source, line_ids, status, is_inquiry, is_answered,
    amount_minor, taken_minor, currency, fee_minor, fee_currency, is_waiting, opened_at)
select id, id, 100, merchant, 'event', '{}', 'open', false, false, 100, 0, 'USD', 0, 'USD', false, at from draft where n = 781;
drop table draft;
reset session_replication_role;
analyze tekil.payment, tekil.stored_attempt, tekil.staged_payment, tekil.key_event, tekil.dispute, tekil.merchant, tekil.provider;
