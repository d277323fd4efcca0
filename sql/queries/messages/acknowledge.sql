-- Removes processed messages from the worker's queue.
delete from tekil.queue_message q where q.message_id = any ($1::text[])
