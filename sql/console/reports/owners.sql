-- The merchants and then the providers, for the choice of a period report.
select o.kind, o.owner_id, o.name from console.report_owner o order by o.kind, o.name, o.owner_id
