-- Sent unprepared, this closes the portal of the last prepared statement, which would keep that statement's snapshot.
select
