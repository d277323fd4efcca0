-- The storage settings, with periods in seconds.
select s.key_profile, s.key_partitions, extract(epoch from s.key_window)::bigint, extract(epoch from s.provider_bodies)::bigint,
       extract(epoch from s.inbox)::bigint, extract(epoch from s.uploads)::bigint
  from tekil.storage s
