-- The metadata of a transfer or withdrawal, with the columns of payments/metadata.sql.
select m.name, m.value, null from console.metadata_of(:operation_id::uuid) m order by m.name
