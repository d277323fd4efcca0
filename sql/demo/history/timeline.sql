-- The past moment that each step of the seeding stands for, by the time at which the step really began.
create temporary table timeline (began_at timestamptz primary key, stands_for timestamptz not null)
