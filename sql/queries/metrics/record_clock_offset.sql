-- Stores by how many seconds the clock of the engine $1 is ahead of the database's. It is wrong from more than 5 s either way,
-- until it is within 3 s.
update tekil.engine_instance
   set clock_offset_seconds = $2::bigint,
       clock_wrong_since = case when abs($2::bigint) > 5 then coalesce(clock_wrong_since, clock_timestamp())
                                when abs($2::bigint) > 3 then clock_wrong_since end
 where instance_id = $1 and clock_offset_seconds <> $2::bigint
