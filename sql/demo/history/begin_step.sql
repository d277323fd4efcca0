-- Rows written from $2 on, or else from now on, belong to the past moment $1.
insert into timeline values (coalesce($2::timestamptz, clock_timestamp()), $1::timestamptz)
