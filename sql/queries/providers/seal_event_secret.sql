-- Replaces an event secret by its encrypted form. See tekil.seal_event_secret.
select tekil.seal_event_secret($1, $2::bytea, $3::bytea)
