-- The next lines of the open export.
fetch 10000 from day_export
