-- One step of about $1 rows. Returns whether more is waiting. See tekil.roll_up_insights.
select tekil.roll_up_insights($1::int)
