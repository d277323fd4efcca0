-- Deletes up to $1 inbox rows that are past their retention. A later copy finds its payment taken, and does nothing.
delete from tekil.processed_message p
 using (select x.consumer, x.message_id from tekil.processed_message x
         where x.processed_at < now() - (select s.inbox from tekil.storage s)
         order by x.processed_at limit $1::int for update skip locked) old
 where p.consumer = old.consumer and p.message_id = old.message_id
