-- Notification channels for Microsoft Teams and Discord. The checks only get wider, so existing rows need no validation.
alter table tekil.notification_channel
    drop constraint notification_channel_kind_check,
    add constraint notification_channel_kind_check check (kind in ('chat', 'teams', 'discord', 'email')) not valid,
    drop constraint notification_channel_fields,
    add constraint notification_channel_fields
        check (case kind when 'email' then sender is not null and recipients is not null else secret is not null end) not valid;
