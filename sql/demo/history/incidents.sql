-- The incidents of the history before the moment `start`. The first three are in its last hour.
create function pg_temp.incidents(start timestamptz) returns table (name text, began_at timestamptz, ended_at timestamptz)
    language sql stable
begin atomic
    select i.name, start - i.age::interval, start - i.age::interval + i.duration::interval
      from (values ('peak', '00:47', '5 minutes'), ('storm', '00:33', '4 minutes'), ('outage', '00:17', '3 minutes'),
                   ('earlier storm', '5 days 02:00', '50 minutes'), ('payday', '16 days 06:00', '9 hours'),
                   ('stopped relay', '23 days 04:00', '80 minutes')) i (name, age, duration);
end
