-- The notification channel with the name $1.
select c.channel_id, c.name, c.kind, c.url, c.allow_private, c.sender, c.recipients, c.secret
  from tekil.notification_channel c where c.name = $1
