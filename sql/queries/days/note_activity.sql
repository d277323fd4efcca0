-- Notes which providers had payments in the next quarter of an hour. See tekil.note_provider_activity.
select tekil.note_provider_activity()
