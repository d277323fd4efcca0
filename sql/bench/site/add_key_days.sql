-- Adds the day partitions of the month that seeded payments lie in.
select tekil.add_key_days(now() - interval '31 days')
