-- Records the result of a message of tekil.take_notifications and releases the lease.
-- A delivered mail with an error missed some recipients: it is not sent again, but the channel counts as failing.
-- A null last_id is a test, and a null epoch is the command line's, which holds no lease. A failed test delays nothing.
create or replace function tekil.record_notification(channel bigint, epoch bigint, last_id bigint, is_delivered boolean, error text,
    retry_after interval, moment timestamptz) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    update tekil.notification_channel c set leased_until = case when epoch is null then c.leased_until end
     where c.channel_id = channel and c.lease_epoch = coalesce(epoch, c.lease_epoch);
    if not found then
        return;
    end if;
    if last_id is null then
        update tekil.notification_channel c
           set test_requested_at = moment, test_result = case when error is null then 'passed' else 'failed' end,
               test_detail = error
         where c.channel_id = channel;
    elsif is_delivered then
        update tekil.notification n set sent_at = moment where n.channel_id = channel and n.sent_at is null and n.notification_id <= last_id;
        update tekil.notification_channel c set last_sent_at = moment where c.channel_id = channel;
    else
        update tekil.notification_channel c
           set failures = c.failures + 1, failing_since = coalesce(c.failing_since, moment), last_error = error,
               retry_at = moment + greatest(make_interval(secs => least(2 << least(c.failures, 6), 120)),
                                            least(retry_after, interval '15 minutes'))
         where c.channel_id = channel;
    end if;
    if is_delivered then
        update tekil.notification_channel c
           set failures = 0, retry_at = null, last_error = error,
               failing_since = case when error is not null then coalesce(c.failing_since, moment) end
         where c.channel_id = channel and (c.failures > 0 or c.last_error is distinct from error);
    end if;
    perform pg_notify('tekil_changed', 'work');
end
$$;
revoke all on function tekil.record_notification(bigint, bigint, bigint, boolean, text, interval, timestamptz) from public;
grant execute on function tekil.record_notification(bigint, bigint, bigint, boolean, text, interval, timestamptz) to tekil_engine;

-- For programs built for schema 82.
create or replace function tekil.record_notification(channel bigint, epoch bigint, last_id bigint, error text, retry_after interval,
    moment timestamptz) returns void
    language sql security definer
    set search_path = pg_catalog
as $$
    select tekil.record_notification(channel, epoch, last_id, error is null, error, retry_after, moment)
$$;
revoke all on function tekil.record_notification(bigint, bigint, bigint, text, interval, timestamptz) from public;
grant execute on function tekil.record_notification(bigint, bigint, bigint, text, interval, timestamptz) to tekil_engine;
