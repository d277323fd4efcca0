-- Leases the channels that have a message due. See tekil.take_notifications. The first columns match channel.sql.
select (t.channel).channel_id, (t.channel).name, (t.channel).kind, (t.channel).url, (t.channel).allow_private, (t.channel).sender,
       (t.channel).recipients, (t.channel).secret, (t.channel).lease_epoch, t.last_id, t.title, t.body,
       t.last_id || '.' || (extract(epoch from (t.channel).created_at) * 1000000)::bigint, (t.channel).failing_since is not null
  from tekil.take_notifications('{chat,teams,discord,email}', $1::text[], make_interval(secs => $2::int), clock_timestamp()) t
