-- Notifications by chat and e-mail.

-- name: take
-- Leases the channels that have a message due. See tekil.take_notifications. The first columns match channel.sql.
select (t.channel).channel_id, (t.channel).name, (t.channel).kind, (t.channel).url, (t.channel).allow_private, (t.channel).sender,
       (t.channel).recipients, (t.channel).secret, (t.channel).lease_epoch, t.last_id, t.title, t.body,
       t.last_id || '.' || (extract(epoch from (t.channel).created_at) * 1000000)::bigint, (t.channel).failing_since is not null
  from tekil.take_notifications('{chat,teams,discord,email}', $1::text[], make_interval(secs => $2::int), clock_timestamp()) t

-- name: record
-- Records the result of a message. See tekil.record_notification.
select tekil.record_notification($1::bigint, $2::bigint, $3::bigint, $4::boolean, $5::text,
                                 make_interval(secs => least($6::bigint, 86400)), clock_timestamp())

-- name: channel
-- The notification channel with the name $1.
select c.channel_id, c.name, c.kind, c.url, c.allow_private, c.sender, c.recipients, c.secret
  from tekil.notification_channel c where c.name = $1
