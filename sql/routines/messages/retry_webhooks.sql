-- needs: messages/enable_webhook
-- Makes a merchant's undelivered events due now, or only those of one payment or withdrawal.
-- A parked event gets three days of retries again. This also enables an endpoint that a 410 disabled.
create or replace function tekil.retry_webhooks(merchant bigint, operation uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
as $$
begin
    perform tekil.enable_webhook(merchant);
    -- Anything due within 30 s may be in flight.
    update tekil.webhook_delivery d
       set state = 'pending', next_at = clock_timestamp(), tries = case d.state when 'parked' then 0 else d.tries end,
           retry_until = case d.state when 'pending' then d.retry_until end
     where d.merchant_id = merchant and (operation is null or d.operation_id = operation)
       and (d.state = 'parked' or d.next_at > clock_timestamp() + interval '30 seconds');
end
$$;
revoke all on function tekil.retry_webhooks from public;
