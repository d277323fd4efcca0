-- Shrinks or deletes up to $1 expired records. See tekil.expire_keys.
select shrunk, deleted from tekil.expire_keys($1::bigint)
