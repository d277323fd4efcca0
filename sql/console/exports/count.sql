-- The number of rows that an export will have. The export's own statement takes the place of "exported".
select count(*) from (
exported
) x
