-- Sets the time zone of the open days to $1, as $2. See tekil.set_ledger_zone.
select tekil.set_ledger_zone($1, $2)
