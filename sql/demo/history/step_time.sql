-- The past moment that the current step stands for.
create function pg_temp.step_time() returns timestamptz
    language sql stable
    return (select l.stands_for from timeline l order by l.began_at desc limit 1)
