-- Resumes a merchant's endpoint after a 410, and returns whether it was disabled. Its kept events get three days of retries again.
create or replace function tekil.enable_webhook(merchant bigint) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.webhook_endpoint e set disabled_at = null, revision = e.revision + 1
     where e.merchant_id = merchant and e.disabled_at is not null;
    if not found then
        return false;
    end if;
    -- Anything due within 30 s may be in flight.
    update tekil.webhook_delivery d
       set retry_until = null,
           next_at = case when d.next_at > clock_timestamp() + interval '30 seconds' then clock_timestamp() else d.next_at end
     where d.merchant_id = merchant and d.state = 'pending' and d.tries > 0;
    return true;
end
$$;
revoke all on function tekil.enable_webhook(bigint) from public;
