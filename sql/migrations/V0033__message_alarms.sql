-- Alarms for message delivery. docs/alarms.md describes them.

insert into tekil.alarm_kind values
    ('parked_messages', 'messages are parked and wait for an operator'),
    ('outbox_overdue', 'an outbox message has been due for more than a minute'),
    ('webhook_failing', 'a webhook has been failing for more than 15 minutes'),
    ('mixed_brokers', 'running relays or workers use different brokers'),
    ('long_transaction', 'a transaction has been open for more than five minutes');

-- The backlog alarm was off while nothing drained the outbox. The new version makes an open request to change it stale.
update tekil.action_limit set value = 1000, version = version + 1, changed_at = clock_timestamp()
 where limit_id = 'alarm_outbox_backlog' and value is null;
