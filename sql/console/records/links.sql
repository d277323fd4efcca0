-- The records that belong to a record.
select l.kind, l.target, l.name, l.state, l.amount_minor, l.currency from console.record_links(:operation_id::uuid) l
